package dev.quorate.feature.practice.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.SandboxTurn;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What commands say that have nothing to do on a sandbox, or that were written with hosts in mind. */
@ExtendWith(SandboxTurn.class)
class SandboxScreensIT {

    @TempDir
    private Path home;

    @AfterEach
    void stop() {
        program().run("sandbox", "down", "--purge", "--yes");
    }

    @Test
    void sayWhatIsTrueOfTheSandbox() {
        program().commandSucceeds("sandbox up --members 1");

        assertThat(program().commandFails("kube restart --dry-run").text())
                .contains("no host of sandbox has an API server")
                .doesNotContain("up to date");
        assertThat(program().commandSucceeds("cluster guard --dry-run").text()).contains("already refuse to start");
        assertThat(program().commandSucceeds("recover certificates --dry-run").text())
                .contains("no certificate needs a repair");
        assertThat(program().atTerminal().commandSucceeds("cluster show").text())
                .contains("as processes on this machine")
                .doesNotContain("/usr/local/bin", "unit");
        assertThat(program().commandSucceeds("host logs etcd1").output()).contains("etcd1");
        assertThat(program()
                        .commandSucceeds("pki expiring --served --within 100000h")
                        .output())
                .contains("127.0.0.1:2379");
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
