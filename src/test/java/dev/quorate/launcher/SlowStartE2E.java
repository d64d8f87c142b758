package dev.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.BuiltProgram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a small machine, loading the classes for the first connection can take longer than an endpoint gets to respond. */
@Tag("long")
class SlowStartE2E {
    @Test
    void reportsAClosedPortAsClosed(@TempDir Path home) throws Exception {
        try (var closed = new Socket()) {
            closed.bind(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));

            BuiltProgram.Result result = new BuiltProgram(home)
                    .script(
                            "\"$QUORATE\" status --endpoints \"$1\"",
                            Map.of("QUORATE_JAVA_OPTIONS", "-Xint"),
                            List.of("https://127.0.0.1:" + closed.getLocalPort()));

            assertThat(result.output()).contains("connection refused");
        }
    }
}
