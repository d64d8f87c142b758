package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a recovery says about the keys of applications, and what it changes in them. */
class RestoredApplicationsIT {

    private static final String CONFIG = "{\"ttl\":45,\"loop_wait\":10,\"x\":1.10}";
    private static final String PAUSED = "{\"ttl\":45,\"loop_wait\":10,\"x\":1.10,\"pause\":true}";
    private static final String SHOP = "/service/shop/";

    @TempDir
    private Path home;

    private LocalCluster cluster;

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void showsWhatComesBackAndPausesEveryPatroniCluster() throws Exception {
        start(1, EtcdBinaries.V3_5);
        List<String> prefixes = List.of(SHOP, "/db/eu/sales/0/", "/db/eu/sales/1/");
        prefixes.forEach(this::patroni);
        patroni("/service/gone/");
        run("del /service/gone/ --prefix --yes; put /app/config {}; put /app/failover x; put /calico/a 1");
        run("put /locks/job secret --lease " + lease());
        run("user add root:r; user grant-role root root; user add patroni:old; user add former:f");
        run("auth enable --yes --user root:r");
        String root = " --user root:r";
        Path snapshot = home.resolve("old.db");
        run("snapshot save " + snapshot + root);
        byte[] saved = Files.readAllBytes(snapshot);
        String restore = "recover restore " + snapshot + " lab" + root;
        run("put %sleader pg2 --ignore-lease%s; del /locks/job%2$s".formatted(SHOP, root));
        run("put %sconfig '{\"ttl\":20,\"slots\":{\"cdc\":{}}}'%s".formatted(SHOP, root));
        program().runWith("new\n", ("user passwd patroni --interactive=false" + root).split(" "));
        run("user delete former --yes%s; user add recent:n%1$s".formatted(root));

        assertThat(run(restore + " --dry-run"))
                .contains(
                        "This data has keys of Patroni, Calico.",
                        "/service/shop/leader (held by pg1; now held by pg2)",
                        "/locks/job (released since)",
                        "ttl (now 20, restored 45)",
                        "drops these permanent slots: cdc.",
                        "Patroni (/db/eu/sales/0/, /db/eu/sales/1/, /service/shop/) is paused in the restored data",
                        "an earlier password back, which their clients must then use: patroni.",
                        "their clients will be refused: recent.",
                        "only in this data, and will exist afterwards: former.",
                        "restart all clients that log in with a password",
                        "restart calico-node")
                .doesNotContain("/service/gone/", "sales/0/leader", "secret", "could not compare them");
        Path settings = cluster.known().clusterDirectory().directory().resolve("patroni");
        assertThat(settings).doesNotExist();
        assertThat(run(restore + " --yes"))
                .contains(
                        "'sales --group 0', 'sales --group 1', 'shop'",
                        "Wait 45 seconds",
                        "patronictl edit-config shop --replace " + settings,
                        "patronictl resume SCOPE --wait")
                .contains("Never run 'patronictl restart' for all nodes", "Never resume without a primary")
                .doesNotContain("no key was compared");

        for (String prefix : prefixes) {
            assertThat(value(prefix + "config" + root)).isEqualTo(PAUSED);
            assertThat(value(prefix + "failover" + root)).isEmpty();
            assertThat(value(prefix + "leader" + root)).isEqualTo("pg1");
        }
        assertThat(value("/app/config" + root) + value("/app/failover" + root)).isEqualTo("{}x");
        assertThat(snapshot).hasBinaryContent(saved);
        assertThat(cluster.known().clusterDirectory().directory().resolve("restore-paused"))
                .doesNotExist();
    }

    @Test
    void warnsWhereTheKeysStayUnchanged() {
        start(1, EtcdBinaries.V3_5);
        patroni(SHOP);
        Path snapshot = home.resolve("old.db");
        run("snapshot save " + snapshot);
        String warning = "Quorate does not pause Patroni (/service/shop/)";
        String restore = "recover restore " + snapshot + " lab --keys-unchanged";

        assertThat(run("snapshot restore %s --data-dir %s --dry-run".formatted(snapshot, home.resolve("data"))))
                .contains(
                        warning, "patronictl edit-config shop --set pause=true", "/service/shop/leader (held by pg1)");
        assertThat(run(restore + " --dry-run")).contains(warning, "the keys are restored unchanged");
        assertThat(run(restore + " --yes")).contains(warning, "Quorate has not paused Patroni");

        assertThat(value(SHOP + "config")).isEqualTo(CONFIG);
        assertThat(value(SHOP + "failover")).isNotEmpty();
    }

    @Test
    void namesTheEncryptionKeysThatKubernetesMayHaveRetired() {
        start(1, EtcdBinaries.V3_5);
        run("put /registry/secrets/a/gone k8s:enc:aescbc:v1:key0:x; del /registry/secrets/a/gone");
        run("put /registry/secrets/a/db k8s:enc:aescbc:v1:key1:x");
        run("put /registry/events/a/leader.1 x --lease %s; put /registry/masterleases/127.0.0.9 x --lease %1$s"
                .formatted(lease()));
        Path snapshot = home.resolve("old.db");
        run("snapshot save " + snapshot);
        run("del /registry/events/a/leader.1; put /registry/secrets/a/db k8s:enc:aescbc:v1:key2:x; defrag");
        String needed = "below /registry/secrets/ that are encrypted by aescbc with key1. ";

        assertThat(run("recover restore " + snapshot + " lab --dry-run"))
                .containsSubsequence(
                        "First stop the Kubernetes API server at 127.0.0.9", needed, "with key2", "This data has keys")
                .doesNotContain("key0", "/events/");
        assertThat(run("snapshot restore %s --data-dir %s --dry-run".formatted(snapshot, home.resolve("data"))))
                .contains(needed + "It is unknown");
        assertThat(run("recover force-new-cluster lab --from etcd1 --dry-run"))
                .contains("First stop the Kubernetes API server at 127.0.0.9", "with key2. It is unknown");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_6, EtcdBinaries.V3_7})
    void anInterruptedRestoreContinuesAsItBegan(String version) throws Exception {
        start(3, version);
        patroni(SHOP);
        run("put last 1; del last; compact 8 --physical --yes");
        Path snapshot = home.resolve("old.db");
        run("snapshot save " + snapshot);
        run("put %sconfig {}".formatted(SHOP));
        interruptAfter(
                RestoreData.TITLE, new RestoreCluster(cluster.known(), VerifiedSnapshot.of(snapshot), recovery()));

        assertThat(run("recover restore " + snapshot + " lab --keys-unchanged --yes"))
                .contains("patronictl resume shop --wait", "--replace " + home)
                .doesNotContain("has not paused");

        assertPaused();
        assertThat(run("recover lab")).contains("lab: healthy");
    }

    /** The data of a large survivor stays on its host, so this machine learns of Patroni only while the recovery runs. */
    @Tag("long")
    @Test
    void pausesPatroniInTheDataOfASurvivorAlsoAfterAnInterruption() throws Exception {
        loseTheQuorum(EtcdBinaries.V3_5, 17);
        assertThat(run("recover force-new-cluster lab --dry-run"))
                .contains("/service/shop/leader (held by pg1). Quorate does not know who holds them now.")
                .contains("Patroni (/service/shop/) is paused in the restored data");
        interruptAfter(ReplaceData.TITLE, new ForceNewCluster("lab", recovery(), Optional.empty(), Optional.empty()));

        assertThat(run("recover force-new-cluster lab --yes"))
                .contains("etcd2 accepts writes now", "patronictl resume shop --wait");

        assertPaused();
        Path survivor = cluster.known().clusterDirectory().directory().resolve("snapshots");
        try (var files = Files.newDirectoryStream(survivor, "survivor-*.db")) {
            assertThat(run("snapshot get %s %sconfig".formatted(files.iterator().next(), SHOP)))
                    .contains(CONFIG);
        }
    }

    private void loseTheQuorum(String version, int megabytes) throws Exception {
        start(3, version);
        patroni(SHOP);
        try (EtcdClient client = cluster.connect()) {
            for (int megabyte = 0; megabyte < megabytes; megabyte++) {
                client.keys().put(PutRequest.of(Bytes.of("large/" + megabyte), Bytes.of("x".repeat(1 << 20))));
            }
        }
        Waits.await("etcd2 has saved all")
                .until(() -> DataDirectories.local()
                        .database(cluster.layout("etcd2").node().database())
                        .filter(saved -> saved.size() > (long) megabytes << 20)
                        .isPresent());
        cluster.close();
        for (String member : List.of("etcd1", "etcd3")) {
            cluster.host(member).files().delete(cluster.layout(member).node().data());
        }
    }

    private void assertPaused() {
        assertThat(value(SHOP + "config")).isEqualTo(PAUSED);
        assertThat(value(SHOP + "failover")).isEmpty();
    }

    private void interruptAfter(String title, ClusterOperation operation) {
        PlanListener interruption = new PlanListener() {
            @Override
            public void stepFinished(StepOutcome outcome) {
                if (outcome.changed() && outcome.step().title().equals(title)) {
                    throw new Interruption();
                }
            }
        };
        assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), operation, interruption))
                .isInstanceOf(Interruption.class);
    }

    private static Recovery recovery() {
        return new Recovery(
                PlanOptions.NONE.asRecovery(), RecoveryRequest.DEFAULT_BUMP, "fresh", Set.of(), Clock.systemUTC());
    }

    private void start(int members, String version) {
        cluster = LocalCluster.of(home, members).running(version);
        cluster.up();
        run("cluster up lab --yes");
    }

    private void patroni(String prefix) {
        run(("put %1$sinitialize 7301; put %1$sconfig '%2$s'; put %1$sleader pg1 --lease %3$s;"
                        + " put %1$smembers/pg1 {} --lease %3$s; put %1$sfailover '{\"member\":\"pg1\"}'")
                .formatted(prefix, CONFIG, lease()));
    }

    private String lease() {
        return program().scriptSucceeds("lease grant 3600").output().split(" ", -1)[1];
    }

    private String value(String key) {
        return program()
                .scriptSucceeds("get --print-value-only " + key)
                .output()
                .strip();
    }

    private String run(String script) {
        return program().scriptSucceeds(script).text();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
