package dev.quorate.feature.practice.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.environment.UserHome;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.model.spec.ConfigurationSpec.Ports;
import dev.quorate.testing.FakeInvocation;
import dev.quorate.testing.SandboxTurn;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
@ExtendWith(SandboxTurn.class)
class SandboxIT {

    /** Only etcd 3.5, on {@code PATH}. */
    static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", EtcdBinaries.etcd(EtcdBinaries.V3_5).getParent().toString(), "QUORATE_CACHE", "/nowhere");

    private static final Bytes KEY = Bytes.of("kept");

    @TempDir
    private Path home;

    private Path directory;
    private SandboxConsole console;

    @BeforeEach
    void openConsole() {
        directory = home.resolve("clusters/sandbox");
        console = new SandboxConsole(home, ENVIRONMENT);
    }

    @AfterEach
    void endIt() throws Exception {
        SandboxProcesses.endAllBelow(directory);
    }

    @Tag("core")
    @Test
    void comesUpIsFoundAgainAndRepaired() throws Exception {
        console.run("sandbox", "up");
        var pids = console.pids();

        assertThat(leaderKnown()).isTrue();
        assertThat(console.run("sandbox", "up").notes())
                .startsWith("sandbox up: already up to date")
                .noneMatch(note -> note.contains(": done"));
        assertThat(console.pids()).isEqualTo(pids);

        console.run("sandbox", "kill", "etcd2");
        assertThat(console.run("sandbox", "pause", "etcd3").notes())
                .contains("1 of 3 members are running: the cluster has no quorum (it needs 2)");
        assertThat(console.states()).containsExactly(State.RUNNING, State.DEAD, State.PAUSED);
        console.run("sandbox", "up");
        assertThat(console.pids()).element(0).isEqualTo(pids.get(0));
        assertThat(console.pids()).element(2).isEqualTo(pids.get(2));
        assertThat(leaderKnown()).isTrue();

        console.run("sandbox", "down");
        assertThat(console.states()).containsOnly(State.STOPPED);
        console.run(console.prepare("sandbox", "down", "--purge").assumingYes());
        assertThat(directory.toFile().list()).doesNotContain("members", "pki", "cluster.yaml");
        assertThatThrownBy(() -> console.run("sandbox", "status")).hasMessage("there is no sandbox");
    }

    @Test
    void doesNotJudgeANewSandboxByTheRecordsOfTheLast() throws Exception {
        console.run("sandbox", "up", "--members", "1");
        ClusterDirectory records = console.sandbox().required().clusterDirectory();
        RevisionRecord.write(records, 1_000_000_000);
        Files.writeString(records.state(StateFile.RECOVERY).path(), "unfinished");

        console.run(console.prepare("sandbox", "down", "--purge").assumingYes());
        assertThat(records.state(StateFile.RECOVERY).path()).doesNotExist();
        assertThat(records.state(StateFile.IDENTITY).path()).doesNotExist();
        console.run("sandbox", "up", "--members", "1");

        assertThat(RevisionRecord.of(records).orElseThrow().isLostAt(1)).isFalse();
    }

    @Test
    void isAClusterLikeAnyOther() throws Exception {
        console.run("sandbox", "up", "--members", "1");
        assertThat(preview().settled()).isTrue();
        KnownCluster before = console.sandbox().required();
        Path file = before.clusterDirectory().file();

        Files.writeString(file, before.document().text().replace("# options: {}", "options: {snapshot-count: 7000}"));

        assertThat(preview().settled()).isFalse();
        var pids = console.pids();
        console.run("sandbox", "up");
        assertThat(preview().settled()).isTrue();
        assertThat(console.pids()).doesNotContainAnyElementsOf(pids);
    }

    private PlanReport preview() {
        return console.operations()
                .preview()
                .of(console.sandbox().required().draft().takeAll(), new ClusterUp(PlanOptions.NONE));
    }

    @Test
    void runsTheVersionThatIsAskedForElseTheNewest() throws Exception {
        SandboxConsole all = new SandboxConsole(
                home, Map.of("HOME", UserHome.of(System.getenv()).toString()));
        String newest = EtcdBinaries.require(EtcdBinaries.V3_7);

        all.run("sandbox", "up", "--members", "1", "--etcd-version", EtcdBinaries.V3_4);
        assertThat(version()).isEqualTo(EtcdBinaries.V3_4);
        assertThatThrownBy(() -> all.run("sandbox", "up", "--members", "3", "--etcd-version", newest))
                .hasMessage("the sandbox has 1 member, not 3 and runs etcd 3.4.23, not " + newest);
        all.run(all.prepare("sandbox", "down", "--purge").assumingYes());

        all.run("sandbox", "up", "--members", "1");
        assertThat(version()).isEqualTo(newest);
    }

    @Test
    void namesThePortAnotherProcessTookInBetween() throws Exception {
        console.run("sandbox", "up", "--members", "1");
        int port = console.sandbox().required().spec().configuration().ports().peer();
        console.run("sandbox", "down");

        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            assertThatThrownBy(() -> console.run("sandbox", "up"))
                    .hasMessageContaining("another process is listening on 127.0.0.1:%d: java (pid %d"
                            .formatted(port, ProcessHandle.current().pid()));
        }
        console.run("sandbox", "up");
        assertThat(console.states()).containsExactly(State.RUNNING);
    }

    @Test
    void aMemberWithoutItsDataIsNotStarted() throws Exception {
        console.run("sandbox", "up", "--members", "1");
        console.run("sandbox", "down");
        Path data = directory.resolve("members/etcd1/var/lib/etcd");
        Files.move(data, home.resolve("elsewhere"));

        assertThatThrownBy(() -> console.run("sandbox", "up"))
                .hasMessageContaining("etcd1 is already a member, but has no data in " + data);
        assertThat(console.states()).containsExactly(State.STOPPED);
    }

    @Test
    void saysWhatWasTriedWhereThereIsNoEtcd() {
        Map<String, String> nothing = Map.of("PATH", "/nowhere", "QUORATE_CACHE", "/proc/nothing");

        assertThatThrownBy(() -> new SandboxConsole(home, nothing).run("sandbox", "up"))
                .hasMessageContaining("etcd was not found on PATH or in /proc/nothing/etcd, and the download failed: ")
                .extracting("failure.hint")
                .isEqualTo("install etcd on PATH or as /proc/nothing/etcd/VERSION/etcd, then try again");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        FakeInvocation invocation = console.run(console.prepare("sandbox", "up").asDryRun());

        assertThat(invocation.written()).contains("Start etcd1, etcd2 and etcd3 (stopped).");
        assertThat(home).isEmptyDirectory();
    }

    /** As a purge leaves it that was killed on its way. */
    @Test
    void membersOfASandboxThatIsNoMoreAreMovedAside() throws Exception {
        console.run("sandbox", "up", "--members", "1");
        Files.delete(directory.resolve("cluster.yaml"));
        Files.delete(directory.resolve("journal/joined"));

        FakeInvocation invocation = console.run("sandbox", "up", "--members", "1");

        assertThat(leaderKnown()).isTrue();
        Path data = directory.resolve("members/etcd1/var/lib/etcd");
        assertThat(invocation.notes())
                .anyMatch(note -> note.startsWith("etcd1: " + data + " was moved to " + data + ".parked-"));
    }

    /** It had a file of its own, and its members other places for their files. */
    @Test
    void takesOverTheSandboxOfAnEarlierVersion() throws Exception {
        int port = FreePorts.choose(NewSandbox.members(1), Ports.DEFAULT).client();
        beEarlier(port, false);
        console.run("sandbox", "up");
        put();
        var pids = console.pids();
        Files.delete(directory.resolve("cluster.yaml"));
        Files.delete(directory.resolve("journal/joined"));
        beEarlier(port, true);
        assertThat(console.pids()).isEqualTo(pids);

        FakeInvocation invocation = console.run("sandbox", "up");

        assertThat(invocation.notes())
                .contains("the sandbox now has a cluster file like any other cluster: "
                        + directory.resolve("cluster.yaml"));
        assertThat(directory.resolve("members/etcd1/data/member")).isDirectory();
        assertThat(console.pids()).isEqualTo(pids);
        assertThat(isKept()).isTrue();
        assertThat(preview().settled()).isTrue();
    }

    private void beEarlier(int port, boolean joined) throws Exception {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("sandbox.properties"), """
            members=1
            version=%s
            etcd=%s
            token=sandbox-1
            client-port=%d
            peer-port=%d
            joined=%s
            """.formatted(
                        EtcdBinaries.V3_5, EtcdBinaries.etcd(EtcdBinaries.V3_5), port, port + 1, joined));
    }

    /** Whatever stage it was killed after, the next run continues; in the end all is well and nothing runs twice. */
    @Tag("long")
    @Test
    @Timeout(600)
    void convergesWhateverStageItsConsoleIsKilledAfter() throws Exception {
        int kills = 0;
        while (SandboxVictim.diesAfterItsFirstStage(home)) {
            kills++;
        }

        assertThat(kills).isGreaterThanOrEqualTo(7);
        assertThat(console.run("sandbox", "up").notes())
                .startsWith("sandbox up: already up to date")
                .noneMatch(note -> note.contains(": done"));
        assertThat(leaderKnown()).isTrue();
        assertThat(SandboxProcesses.below(directory)).hasSize(3);
    }

    @Test
    void convergesIfItsConsoleIsKilledInMidStep() throws Exception {
        convergesWheneverItsConsoleIsKilled(2000);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(longs = {700, 1200})
    void convergesWheneverItsConsoleIsKilled(long milliseconds) throws Exception {
        SandboxVictim.diesAfter(home, Duration.ofMillis(milliseconds));

        console.run("sandbox", "up");

        assertThat(leaderKnown()).isTrue();
        assertThat(SandboxProcesses.below(directory)).hasSize(3);
    }

    private boolean leaderKnown() {
        try (EtcdClient client = connect()) {
            return client.endpoints().stream()
                    .allMatch(endpoint -> client.maintenance().status(endpoint).leader() != 0);
        }
    }

    private String version() {
        try (EtcdClient client = connect()) {
            return client.maintenance().status(client.endpoints().getFirst()).version();
        }
    }

    private void put() {
        try (EtcdClient client = connect()) {
            client.keys().put(PutRequest.of(KEY, KEY));
        }
    }

    private boolean isKept() {
        try (EtcdClient client = connect()) {
            return client.keys().range(RangeRequest.of(KeyRange.single(KEY))).count() == 1;
        }
    }

    private EtcdClient connect() {
        return new GrpcClients()
                .connect(console.operations()
                        .access()
                        .connection(console.sandbox().required()));
    }
}
