package dev.quorate.change.stages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.pki.PkiStore;
import dev.quorate.model.pki.StoreRenewals;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty or outdated state directory does no harm, although the hosts have no record that could tell. */
class OtherHomeIT {

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private Path directory;

    @BeforeEach
    void start() throws IOException {
        cluster = LocalCluster.of(home, 1);
        cluster.up();
        directory = cluster.known().clusterDirectory().directory();
        Files.copy(directory.resolve("cluster.yaml"), home.resolve("given.yaml"));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anEmptyHomeCreatesNoAuthorityForHostsThatHaveOne() throws Exception {
        Node node = cluster.layout("etcd1").node();
        String before = certificates();
        node.services().stop(node.service());
        shell("rm -r pki journal cluster.yaml members/etcd1/var/lib/quorate-*");

        assertThat(up().errorText()).contains("cluster adopt");
        assertThat(cluster.known().isNew()).isFalse();
        assertThat(cluster.known().pki(Clock.systemUTC()).hasAuthority()).isFalse();

        shell("rm -rf journal cluster.yaml members/etcd1/var/lib/quorate-* members/etcd1/var/lib/etcd/member");

        assertThat(up().errorText()).contains("contains a CA that this machine does not have");
        assertThat(cluster.known().pki(Clock.systemUTC()).hasAuthority()).isFalse();
        assertThat(certificates()).isEqualTo(before);
    }

    @Test
    void anOutdatedCopyUndoesNeitherARenewalNorAnUpgrade() throws Exception {
        PkiStore store = cluster.known().pki(Clock.offset(Clock.systemUTC(), Duration.ofSeconds(2)));
        shell("cp -a pki outdated");
        new StoreRenewals(store).renew(store.authority(PkiStore.NO_PASSPHRASE), store.certificates(), true);
        cluster.up();
        String renewed = certificates();
        shell(
                "rm -r pki members/etcd1/var/lib/quorate-*; mv outdated pki; chmod 644 members/etcd1/etc/etcd/pki/server.key");

        cluster.up();

        assertThat(certificates()).isEqualTo(renewed);
        assertThat(shell("stat -c %a members/etcd1/etc/etcd/pki/server.key")).startsWith("600");

        String older = cluster.running(EtcdBinaries.V3_5_OLD).known().document().text();
        Files.writeString(home.resolve("given.yaml"), older + "# edited\n");
        assertThat(program()
                        .commandSucceeds("cluster plan --allow-outage --file " + home.resolve("given.yaml"))
                        .output())
                .contains("downgrade of etcd from %s to %s".formatted(EtcdBinaries.V3_5, EtcdBinaries.V3_5_OLD));

        cluster.known().recordApplied();
        for (int attempt = 0; attempt < 2; attempt++) {
            shell("rm -rf members/etcd1/var/lib/quorate-*");
            assertThat(up().errorText()).contains("the file is probably out of date", "cluster downgrade");
        }
    }

    private Program.Result up() {
        return program().commandFails("cluster up --yes --allow-outage --file " + home.resolve("given.yaml"));
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }

    private String certificates() {
        return shell("cat members/etcd1/etc/etcd/pki/*");
    }

    private String shell(String script) {
        return Shell.run(directory, List.of("sh", "-ec", script));
    }
}
