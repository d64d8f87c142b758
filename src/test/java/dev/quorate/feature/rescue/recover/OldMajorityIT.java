package dev.quorate.feature.rescue.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.records.LearnedRecord;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.LoggedProcess;
import dev.quorate.testing.etcd.IndependentClient;
import dev.quorate.testing.etcd.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members that a recovery has left out come back, and form the old cluster next to the rescued one. */
@Timeout(300)
class OldMajorityIT {

    @TempDir
    private Path home;

    @Test
    void allCommandsNameTheSplitAndTheAdviceKeepsTheRescuedCluster() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            program().runScript("cluster up lab --yes; put kept 1; put /registry/masterleases/192.0.2.1 1");
            assertThat(program()
                            .runScript("recover force-new-cluster --empty --yes")
                            .error())
                    .anyMatch(line -> line.contains("has the data of a cluster that has had a leader"));
            Shell.run(home, List.of("cp", "-a", "clusters/lab/journal", "journal-before"));
            for (String member : List.of("etcd1", "etcd2", "etcd3")) {
                cluster.host(member).services().kill("etcd");
            }
            assertThat(program()
                            .runScript("recover force-new-cluster --without etcd2 --without etcd3 --yes; put rescued 1")
                            .error())
                    .anyMatch(line -> line.contains("they can form the old cluster again"))
                    .anyMatch(line -> line.contains("restart the API server at 192.0.2.1"));
            assertThat(LearnedRecord.excludes(
                            cluster.known(), List.of(), cluster.layout("etcd2").node()))
                    .isTrue();
            assertThat(LearnedRecord.excludes(
                            cluster.known(), List.of(), cluster.layout("etcd1").node()))
                    .isFalse();
            cluster.host("etcd2").services().start("etcd");
            cluster.host("etcd3").services().start("etcd");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> program().runScript("recover").output().contains(": etcd2, etcd3, revision"));

            for (String command : List.of("status", "doctor --period 1ms --no-hosts", "recover")) {
                Program.Result result = program().runScript(command);
                assertThat(result.output()).as(command).contains("different clusters");
                assertThat(result.status()).as(command).isEqualTo(1);
            }
            assertThat(program().runScript("recover").output())
                    .contains("etcd1, serves", "etcd2, data of another cluster");
            assertStatusShowsTheRescuedCluster(cluster);
            assertSessionsUseOnlyTheRescuedCluster(cluster);
            assertAnotherOperatorLearnsOfTheRecovery(cluster);
            follow("do: (recover fence.*)", "$1 --yes");
            try (Stream<Path> saved = Files.list(home.resolve("clusters/lab/stray"))) {
                assertThat(program()
                                .runScript("snapshot diff "
                                        + saved.filter(file -> file.toString().endsWith(".db"))
                                                .findFirst()
                                                .orElseThrow())
                                .output())
                        .contains("stray-key", "rescued");
            }
            cluster.host("etcd1").services().stop("etcd");
            assertThat(program().runScript("recover").output())
                    .contains("etcd1, stopped", "etcd2, data of another cluster", "do: cluster up");
            cluster.host("etcd1").services().start("etcd");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> program().runScript("recover").output().contains("etcd1, serves"));
            follow("do: (.*)", "$1 --yes");
            follow("do: (.*)", "$1 --yes");

            assertThat(program().runScript("recover").output()).contains("lab: healthy");
            assertThat(cluster.missing(List.of("kept", "rescued", "later"))).isEmpty();
        }
    }

    /** etcd holds a call whose token is from a cluster with a longer log. */
    @Tag("long")
    @Test
    void aSessionWithAPasswordSeesBothClusters() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            program()
                    .runScript(
                            "cluster up lab --yes;" + "put kept 1;".repeat(30)
                                    + "user add root --new-user-password pw; user grant-role root root; auth enable --yes --user root:pw");
            for (String member : List.of("etcd1", "etcd2", "etcd3")) {
                cluster.host(member).services().kill("etcd");
            }
            program().runScript("recover force-new-cluster --without etcd2 --without etcd3 --yes");
            cluster.host("etcd2").services().start("etcd");
            cluster.host("etcd3").services().start("etcd");
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> program()
                                    .runScript("get kept --user root:pw --context lab --endpoints "
                                            + cluster.settings().endpoints().getLast())
                                    .status()
                            == 0);

            Program.Result result = program().runScript("set user root:pw; put rescued 1; get rescued; status");

            assertThat(result.output()).contains("OK", "rescued", "different clusters");
            assertThat(program().runScript("recover --user root:pw").output()).contains("do: recover fence");
        }
    }

    @Tag("long")
    @Test
    void fencingFailsWhileAMemberRunsOutsideItsService() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(home, 3)) {
            cluster.up();
            program().runScript("cluster up lab --yes");
            for (String member : List.of("etcd1", "etcd2", "etcd3")) {
                cluster.host(member).services().kill("etcd");
            }
            program().runScript("recover force-new-cluster --without etcd2 --without etcd3 --yes");
            List<LoggedProcess> byHand = List.of(startByHand(cluster, "etcd2"), startByHand(cluster, "etcd3"));
            try {
                LoggedProcess.await("two clusters", byHand)
                        .until(() -> program().runScript("status").output().contains("different clusters"));

                Program.Result fence = program().runScript("recover fence --yes");

                assertThat(fence.status()).isEqualTo(1);
                assertThat(fence.output() + fence.error()).contains("etcd2 still responds");

                for (LoggedProcess member : byHand) {
                    Shell.run(
                            home,
                            List.of("sh", "-c", "kill -STOP " + member.process().pid()));
                }
                Program.Result silent = program().runScript("recover fence --yes");

                assertThat(silent.output() + silent.error()).contains("still accepts connections");
            } finally {
                byHand.forEach(
                        member -> member.process().destroyForcibly().onExit().join());
            }
            program().scriptSucceeds("recover fence --yes");
        }
    }

    private LoggedProcess startByHand(LocalCluster cluster, String member) throws IOException {
        Path script = cluster.host(member).root().resolve("start");
        return LoggedProcess.start(new ProcessBuilder("sh", script.toString()), home.resolve(member + ".log"));
    }

    /** The old cluster answers first. */
    private void assertStatusShowsTheRescuedCluster(LocalCluster cluster) throws Exception {
        cluster.host("etcd1").services().pause("etcd");
        Program.Running status = new Program(home).start("status");
        Thread.sleep(500);
        cluster.host("etcd1").services().resume("etcd");

        assertThat(status.result().output()).contains("etcd1, ").doesNotContain("etcd2, ");
    }

    private void assertSessionsUseOnlyTheRescuedCluster(LocalCluster cluster) throws Exception {
        List<Endpoint> all = cluster.settings().endpoints();
        EtcdSettings old = cluster.settings().withEndpoints(all.subList(1, 3));
        try (EtcdClient client = new GrpcClients().connect(old)) {
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(() -> client.keys().put(PutRequest.of(Bytes.of("stray-key"), Bytes.of("1"))) != null);
        }
        String oldFirst = " --context lab --endpoints %s,%s,%s".formatted(all.get(1), all.get(2), all.get(0));

        assertThat(program()
                        .runScript("put later 1" + oldFirst + "; get rescued --keys-only" + oldFirst)
                        .output())
                .contains("OK", "rescued");
        assertThat(program()
                        .runScript("put refused 1 --context lab --endpoints " + all.get(1))
                        .error())
                .anyMatch(line -> line.contains("belongs to the old cluster"));
        assertThat(program()
                        .runScript("status --context lab --endpoints " + all.get(1))
                        .status())
                .isOne();
        assertThat(program()
                        .runScript("get stray-key --context lab --endpoints " + all.get(1))
                        .output())
                .contains("stray-key");
        assertThat(program().runScript("recover" + ConnectionFlags.of(old)).output())
                .contains("different clusters", "do: recover --hosts");
        assertThat(IndependentClient.missing(old, List.of("later", "refused"))).containsExactly("later", "refused");
        assertThat(program()
                        .runScript("snapshot save " + home.resolve("saved.db"))
                        .error())
                .anyMatch(line -> line.contains("saving a snapshot from etcd1"));
    }

    /** With the records from before the recovery, as in a copy of the cluster's directory. */
    private void assertAnotherOperatorLearnsOfTheRecovery(LocalCluster cluster) {
        String putBack = "rm -r clusters/lab/journal && cp -a journal-before clusters/lab/journal";
        Shell.run(home, List.of("sh", "-c", putBack));

        Program.Result informed = program().runScript("cluster up lab --dry-run");
        assertThat(informed.status()).isNotZero();
        assertThat(informed.error()).anyMatch(line -> line.contains("ran recover force-new-cluster"));
        assertThat(JoinedMembers.of(cluster.known().clusterDirectory()).names())
                .as("a dry run writes nothing")
                .containsExactly("etcd1", "etcd2", "etcd3");

        // A recovery by an earlier release leaves no shared record.
        Shell.run(home, List.of("sh", "-c", putBack + " && find clusters/lab -type f -name 'shared*' -delete"));

        Program.Result up = program().runScript("cluster up lab --dry-run");
        assertThat(up.output() + up.error()).contains("etcd2 was excluded by a recovery");
        assertThat(program().runScript("recover").output()).contains("do: recover fence");
        assertThat(JoinedMembers.of(cluster.known().clusterDirectory()).names()).containsExactly("etcd1");
    }

    private void follow(String advice, String line) {
        String said = program().runScript("recover").output();
        Program.Result result = program().runScript(said.replaceFirst("(?s:.*?)" + advice + "(?s:.*)", line));
        assertThat(result.status()).as("%s%s", said, result.error()).isZero();
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
