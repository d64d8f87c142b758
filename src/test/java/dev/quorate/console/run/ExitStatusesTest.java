package dev.quorate.console.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ProgramStart;
import dev.quorate.QuorateApplication;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExitStatusesTest {

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({"help, 141", "-c|help, 141", "exit|3, 3", "-c|exit 3, 3"})
    void aCommandAndAScriptEndWithTheSameStatusAndNoMessage(String arguments, int expected) {
        var fake = new FakeStreams("");
        Streams open = fake.streams();
        var unread = new OutputStream() {
            @Override
            public void write(int one) {
                throw new BrokenPipeException(new IOException("Broken pipe"));
            }
        };
        var streams = new Streams(open.in(), unread, open.error(), open.surface(), open.questions());

        int status = QuorateApplication.run(new ProgramStart(
                List.of(arguments.split("\\|")), Map.of("QUORATE_HOME", home.toString()), streams, false));

        assertThat(status).isEqualTo(expected);
        assertThat(fake.error()).isEmpty();
    }
}
