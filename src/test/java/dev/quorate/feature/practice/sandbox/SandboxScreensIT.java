package dev.quorate.feature.practice.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.testing.SandboxTurn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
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
        assertThat(program().commandSucceeds("sandbox up --members 1").text()).doesNotContain("was changed");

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

    @Test
    void oldDataIsDeletedOnlyIfTheClusterHasIt() throws IOException {
        Path snapshot = home.resolve("early.db");
        program().commandSucceeds("sandbox up --members 1");
        program().scriptSucceeds("put a 1\nsnapshot save " + snapshot + "\nput b 2\nsandbox down");
        Path data = home.resolve("clusters/sandbox/members/etcd1/var/lib/etcd");
        Path copy = data.resolveSibling("etcd.parked-20200101T000000Z");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file)));
            }
        }

        assertThat(program().commandFails("cluster old-data --delete --yes").text())
                .contains("the cluster cannot be read");
        program().commandSucceeds("sandbox up");
        program().scriptSucceeds("put a 3");
        assertThat(program().commandSucceeds("cluster old-data -w json").output())
                .contains("2020-01-01T00:00:00Z");
        program().commandSucceeds("cluster old-data --delete --yes");
        assertThat(copy).doesNotExist();

        program().commandSucceeds("recover restore " + snapshot + " --yes");
        assertThat(program().commandFails("cluster old-data --delete --yes").text())
                .contains("the cluster lacks 2 of its 2 keys");
        assertThat(data.getParent()).isDirectoryContaining("glob:**/etcd.parked-*");
    }
}
