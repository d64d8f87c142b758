package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedConnectTest {
    @TempDir
    private Path home;

    @Test
    void recoverChecksTheEndpointsOfAFailedConnect() throws IOException {
        String endpoint = unusedEndpoint();

        Program.Result result = new Program(home).runScript("on-error continue; connect " + endpoint + "; recover");

        assertThat(result.output())
                .as("%s", result.error())
                .contains(endpoint + ": unknown", "do: recover --hosts 127.0.0.1");
    }

    @Test
    void recoverChecksTheClusterOfThePromptAfterAFailedConnect() throws IOException {
        String chosen = unusedEndpoint();

        Program.Result result = new Program(home)
                .runScript(
                        "on-error continue; set endpoints %s; connect %s; recover".formatted(chosen, unusedEndpoint()));

        assertThat(result.output()).as("%s", result.error()).contains(chosen + ": unknown");
    }

    private static String unusedEndpoint() throws IOException {
        try (var unused = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + unused.getLocalPort();
        }
    }
}
