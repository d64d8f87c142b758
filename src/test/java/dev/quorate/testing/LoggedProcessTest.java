package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoggedProcessTest {

    @Test
    void aWaitFailsWithTheStatusAndTheLogOfAChildThatExited(@TempDir Path directory) throws IOException {
        LoggedProcess child = LoggedProcess.start(
                new ProcessBuilder("sh", "-c", "echo cannot listen >&2; exit 3"), directory.resolve("log"));

        assertThatThrownBy(() -> child.await("the socket").until(() -> false))
                .hasMessageContainingAll("exited with status 3", "the socket", "cannot listen");
    }
}
