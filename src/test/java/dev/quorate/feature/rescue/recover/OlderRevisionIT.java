package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Program;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.EtcdCluster;
import dev.quorate.testing.etcd.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The data directory of a single member is rolled back by a few writes. */
@Timeout(120)
class OlderRevisionIT {
    @TempDir
    private Path home;

    @Test
    void statusSnapshotSaveAndRecoverNoticeIt() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1)) {
            cluster.up();
            Node node = cluster.layout("etcd1").node();
            program().runScript("cluster up lab --yes;" + "put early 1;".repeat(10));
            Shell.run(node.dataDirectory(), List.of("cp", "-a", "member", "../earlier"));
            String stranger =
                    "https://" + cluster.settings().endpoints().getFirst().host() + ":1";
            assertThat(program()
                            .runScript("put late 1;".repeat(5) + "recover; status --context lab --endpoints "
                                    + cluster.settings().endpoints().getFirst() + "," + stranger)
                            .error())
                    .singleElement()
                    .asString()
                    .endsWith(":1 is not responding, and no member advertises it");

            assertAnotherClusterIsNoLoss();
            node.host().services().kill(node.service());
            Shell.run(node.dataDirectory(), List.of("sh", "-c", "rm -r member && mv ../earlier member"));

            assertThat(program().runScript("recover").output()).contains("do: recover force-new-cluster --from etcd1");
            assertThat(program().runScript("cluster up lab --yes").output()).contains("data lost");
            assertThat(program()
                            .runScript("snapshot save " + home.resolve("a.db"))
                            .error())
                    .anyMatch(note -> note.contains("so data may have been lost"));
            assertThat(program().runScript("status").status()).isEqualTo(1);
            assertThat(program().runScript("recover").output()).contains("lab: data lost");

            assertThat(program().runScript("put new 1;".repeat(20) + "recover").output())
                    .contains("its data was reset or replaced", "was later seen at a lower revision");
        }
    }

    @Test
    void aPlanRecordsTheRevision() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 1)) {
            cluster.up();
            program()
                    .scriptSucceeds(
                            "cluster up lab --yes;" + "put key 1;".repeat(10) + "cluster restart --yes --allow-outage");

            assertThat(new SeenRevision(cluster.known().clusterDirectory())
                            .of(cluster.state().clusterId()))
                    .hasValueSatisfying(seen -> assertThat(seen.revision()).isGreaterThan(10));
        }
    }

    @Test
    void aSavedContextIsEnoughToNoticeItAndTheReturnOfTheData() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            program()
                    .scriptSucceeds("connect %s --save shop;"
                                    .formatted(etcd.endpoints().getFirst()) + "put key 1;".repeat(5) + "status");

            restartAfter(etcd, "mv member original");
            assertThat(program().runScript("recover --context shop").output()).contains("shop: data lost");
            assertThat(program()
                            .runScript("use shop;" + "put key 2;".repeat(5) + "recover")
                            .output())
                    .contains("its data was reset or replaced");

            restartAfter(etcd, "rm -r member && mv original member");
            assertThat(program().runScript("use shop; put key 3; recover").output())
                    .doesNotContain("reset or replaced", "data lost")
                    .contains("shop: ");
        }
    }

    private void assertAnotherClusterIsNoLoss() throws Exception {
        try (EtcdCluster other = EtcdCluster.of(EtcdBinaries.V3_5).start()) {
            String elsewhere = "set endpoints " + other.endpoints().getFirst() + ";";
            for (String command : List.of("status", "recover", "doctor --no-hosts --period 1ms")) {
                Program.Result result = program().runScript(elsewhere + command);

                assertThat(result.output() + result.error())
                        .contains("belongs to another cluster, not to lab")
                        .doesNotContain("lost");
            }
        }
        program().scriptSucceeds("recover");
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }

    private static void restartAfter(EtcdCluster etcd, String script) throws Exception {
        etcd.server(0).kill();
        Shell.run(etcd.server(0).dataDirectory(), List.of("sh", "-c", script));
        etcd.server(0).start();
        etcd.server(0).awaitHealthy();
    }
}
