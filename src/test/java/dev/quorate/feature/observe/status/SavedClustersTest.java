package dev.quorate.feature.observe.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.TimeBounds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedClustersTest {

    @TempDir
    private Path home;

    @Test
    void clustersThatCannotBeAskedAreUnknownAndNothingAsksForAPassword() throws IOException {
        save("login", "endpoints: http://127.0.0.1:1\nuser: root\n");
        save("damaged", "endpoints: [");

        Program.Result result = new Program(home).runWith("secret\n", "status", "--all");

        assertThat(result.status()).isOne();
        assertThat(result.output().lines())
                .hasSize(3)
                .startsWith("CLUSTER, HEALTH, MEMBERS, VERSION, SPACE, CERT, LAST BACKUP, PROBLEM")
                .endsWith("login, unknown, -, -, -, -, -, a password is required");
        assertThat(result.output()).contains("damaged, unknown, ");
        assertThat(new Program(home).run("status", "--all", "-w", "json").output())
                .contains("{\"cluster\":\"login\",\"health\":\"unknown\",");
    }

    @Test
    void silentClustersCostOneTimeoutTogether() throws Exception {
        try (var server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress())) {
            for (int number = 0; number < 20; number++) {
                save("c" + number, "endpoints: http://127.0.0.1:" + server.getLocalPort() + "\n");
            }
            long start = System.nanoTime();

            Program.Result result =
                    new Program(home).run("status", "--all", "--dial-timeout=500ms", "--command-timeout=500ms");

            TimeBounds.measureSince("`status --all` with 20 silent clusters", start, Duration.ofSeconds(5));
            assertThat(result.output().lines().filter(line -> line.contains(", unknown, ")))
                    .hasSize(20);
        }
    }

    @Test
    void noSavedClusterIsNoSuccess() {
        assertThat(new Program(home).run("status", "--all").status()).isOne();
    }

    private void save(String name, String context) throws IOException {
        Files.writeString(
                Files.createDirectories(home.resolve("clusters").resolve(name)).resolve("context"), context);
    }
}
