package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.local.LocalHost;
import dev.quorate.adapter.remote.local.Supervisor;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.etcd.EtcdBinaries;
import dev.quorate.testing.etcd.SteadyWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real clusters of three are rebuilt, also by consoles that are killed after every single step. */
class RecoveryIT {

    private static final long BUMP = 1_000_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @Test
    void restoresASnapshotAsANewCluster() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3).running(EtcdBinaries.V3_7)) {
            cluster.up();
            Path snapshot = directory.resolve("before.db");
            EtcdSettings longTimeoutSettings = cluster.settings().withTimeouts(new Timeouts(TIMEOUT, TIMEOUT));
            try (EtcdClient client = new GrpcClients().connect(longTimeoutSettings)) {
                client.keys().put(PutRequest.of(Bytes.of("kept"), Bytes.of("1")));
                save(client, snapshot);
                client.keys().put(PutRequest.of(Bytes.of("later"), Bytes.of("1")));
            }
            long before = clusterId(cluster);

            TestRuns.change(cluster.operations(), cluster.known(), restore(cluster, snapshot), PlanListener.NONE)
                    .requireClear();

            assertThat(cluster.missing(List.of("kept", "later"))).containsExactly("later");
            assertThat(clusterId(cluster)).isNotEqualTo(before);
            assertThat(revision(cluster)).isGreaterThan(BUMP);
            assertThat(parked(cluster)).hasSize(3);
            assertThat(cluster.up().changes()).isZero();
        }
    }

    @Test
    void startsTheSurvivorAgainAfterAFailureUnlessDataWasReplaced() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            for (String lost : List.of("etcd2", "etcd3")) {
                cluster.host(lost).services().kill("etcd");
                cluster.host(lost).files().delete(data(cluster, lost));
            }
            Services survivor = cluster.host("etcd1").services();

            assertThatThrownBy(() -> force(cluster, failingAt(RestoreData.class)))
                    .hasMessageContaining("no connection");
            assertThat(survivor.status("etcd").alive()).isTrue();
            assertThat(cluster.host("etcd2").services().status("etcd").alive()).isFalse();

            assertThatThrownBy(() -> force(cluster, failingAt(ReplaceData.class)))
                    .hasMessageContaining("no connection");
            assertThat(survivor.status("etcd").alive()).isFalse();

            force(cluster, PlanListener.NONE);
            assertThat(revision(cluster)).isGreaterThan(BUMP);
        }
    }

    private static PlanListener failingAt(Class<? extends Step> kind) {
        return new PlanListener() {
            @Override
            public void stepApplying(Step step) {
                if (kind.isInstance(step.unwrapped()) && step.target().equals("etcd1")) {
                    throw OperatorException.of(ExitCode.IO, "no connection");
                }
            }
        };
    }

    @Tag("core")
    @Test
    void keepsEveryAcknowledgedWriteOfTheOnlySurvivorAlthoughConsolesAreKilled() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            List<String> acknowledged = killWhileWriting(cluster);
            String survivor = loseAllButTheBest(cluster, "var");
            Map<String, String> original = sums(data(cluster, survivor));

            Set<String> killedAfter =
                    recover(cluster, new ForceNewCluster("lab", recovery(), Optional.empty(), Optional.empty()));

            assertThat(killedAfter)
                    .contains(
                            "read surviving data",
                            "restore snapshot",
                            "replace data",
                            "start member",
                            "record new cluster");
            assertThat(acknowledged).hasSizeGreaterThan(3);
            assertThat(cluster.missing(acknowledged)).isEmpty();
            assertThat(parked(cluster))
                    .singleElement()
                    .satisfies(parked -> assertThat(sums(parked)).isEqualTo(original));
            assertThat(cluster.up().changes()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"verify cluster, var/lib/etcd", "verify cluster, var", "record new cluster, var"})
    void aSecondDisasterDoesNotContinueAnInterruptedRecovery(String killedAfter, String lost) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            loseAllButTheBest(cluster, lost);
            assertThatThrownBy(() -> force(cluster, new Killing(killedAfter::equals)))
                    .isInstanceOf(ConsoleKilled.class);
            try (EtcdClient client = cluster.connect()) {
                client.keys().put(PutRequest.of(Bytes.of("between"), Bytes.of("1")));
            }
            loseAllButTheBest(cluster, lost);

            force(cluster, PlanListener.NONE);

            assertThat(cluster.missing(List.of("between"))).isEmpty();
            assertThat(revision(cluster)).isGreaterThan(2 * BUMP);
        }
    }

    @Test
    void checksTheRoomForTheSnapshotIfARestoreBeginsAgain() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 3)) {
            cluster.up();
            Path file = directory.resolve("a.db");
            try (EtcdClient client = cluster.connect()) {
                save(client, file);
            }

            TestRuns.change(cluster.operations(), cluster.known(), restore(cluster, file), PlanListener.NONE);
            var huge = new VerifiedSnapshot(
                    file,
                    VerifiedSnapshot.of(file).sha256(),
                    Instant.EPOCH,
                    VerifiedSnapshot.of(file).revision(),
                    1,
                    1L << 48,
                    Optional.empty(),
                    false,
                    List.of());
            var again = new RestoreCluster(cluster.known(), huge, recovery());
            assertThat(cluster.operations()
                            .preview()
                            .of(cluster.known(), again)
                            .obstacles()
                            .targets())
                    .isEmpty();

            loseAllButTheBest(cluster, "var");

            assertThat(cluster.operations()
                            .preview()
                            .of(cluster.known(), new RestoreCluster(cluster.known(), huge, recovery()))
                            .obstacles()
                            .targets())
                    .containsExactlyInAnyOrder("etcd1", "etcd2", "etcd3");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void continuesFromALearnerIfNoVotingMemberIsLeft(String version) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 2).running(version)) {
            List<NodeSpec> both = cluster.known().spec().members();
            cluster.changed(spec -> spec.withMembers(both.subList(0, 1))).up();
            try (EtcdClient client = cluster.connect()) {
                client.keys().put(PutRequest.of(Bytes.of("kept"), Bytes.of("1")));
            }
            cluster.changed(spec -> spec.withMembers(both));
            assertThatThrownBy(() -> TestRuns.change(
                            cluster.operations(),
                            cluster.known(),
                            new ClusterUp(PlanOptions.NONE),
                            new Killing("start member"::equals)))
                    .isInstanceOf(ConsoleKilled.class);
            assertThat(cluster.etcd()
                            .polling()
                            .until(() -> cluster.state().members().stream().allMatch(MemberState::healthy)))
                    .isTrue();
            cluster.host("etcd2").services().stop("etcd");
            cluster.host("etcd1").services().kill("etcd");
            cluster.host("etcd1").files().delete(data(cluster, "etcd1"));

            force(cluster, PlanListener.NONE);

            assertThat(cluster.missing(List.of("kept"))).isEmpty();
            assertThat(cluster.state().votes().healthy()).isEqualTo(2);
        }
    }

    /** A leader has its own removal in its log. The database is an older one, so that the last key is only in the log. */
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_7})
    void continuesFromARemovedMemberIfNoOtherIsLeft(String version) throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 2).running(version)) {
            cluster.up();
            MemberState leader = cluster.state().leader().orElseThrow();
            String other = leader.name().equals("etcd1") ? "etcd2" : "etcd1";
            Node removed = cluster.layout(leader.name()).node();
            Path older = Files.copy(removed.database(), directory.resolve("older.db"));
            try (EtcdClient client = cluster.connect()) {
                client.keys().put(PutRequest.of(Bytes.of("kept"), Bytes.of("1")));
                // etcd refuses a removal in its first seconds, and may exit before it answers.
                assertThat(cluster.etcd().polling().until(() -> {
                            var _ = catchThrowable(() ->
                                    client.membership().remove(leader.member().id()));
                            return !removed.status().alive();
                        }))
                        .isTrue();
            }
            cluster.host(other).services().kill("etcd");
            cluster.host(other).files().delete(data(cluster, other));
            assertThat(new CheckInPlace(cluster.known(), removed, List.of(removed), 2).inspect())
                    .isInstanceOfSatisfying(
                            StepState.Blocked.class,
                            blocked -> assertThat(blocked.toString()).contains("without --in-place"));
            Files.copy(older, removed.database(), StandardCopyOption.REPLACE_EXISTING);

            force(cluster, PlanListener.NONE);

            assertThat(cluster.missing(List.of("kept"))).isEmpty();
            assertThat(cluster.state().votes().healthy()).isEqualTo(2);
        }
    }

    @Test
    void restoresASnapshotThatWasSavedDuringASpaceAlarm() throws Exception {
        try (LocalCluster cluster = LocalCluster.of(directory, 1)) {
            cluster.up();
            Host host = cluster.host("etcd1");
            Files.writeString(
                    host.root().resolve("etc/etcd/etcd.conf.yml"),
                    "quota-backend-bytes: 1\n",
                    StandardOpenOption.APPEND);
            host.services().restart("etcd");
            Path file = directory.resolve("full.db");
            try (EtcdClient client = cluster.connect()) {
                assertThat(cluster.etcd().polling().until(() -> RunningCluster.isLed(client)))
                        .isTrue();
                assertThatThrownBy(() -> client.keys().put(PutRequest.of(Bytes.of("a"), Bytes.of("1"))))
                        .hasMessageContaining("space exceeded");
                save(client, file);
            }

            TestRuns.change(cluster.operations(), cluster.known(), restore(cluster, file), PlanListener.NONE)
                    .requireClear();

            assertThat(cluster.state().alarms()).isEmpty();
        }
    }

    private static void force(LocalCluster cluster, PlanListener listener) {
        TestRuns.change(
                        cluster.operations(),
                        cluster.known(),
                        new ForceNewCluster("lab", recovery(), Optional.empty(), Optional.empty()),
                        listener)
                .requireClear();
    }

    /** Crashes all members, deletes {@code lost} on two hosts, and returns the third. */
    private static String loseAllButTheBest(LocalCluster cluster, String lost) throws InterruptedException {
        cluster.close();
        String survivor = best(cluster);
        for (String member : List.of("etcd1", "etcd2", "etcd3")) {
            if (!member.equals(survivor)) {
                Host host = cluster.host(member);
                host.files().delete(host.root().resolve(lost));
            }
        }
        return survivor;
    }

    /** Crashes all members at once under load. Returns the keys whose writing was acknowledged. */
    private static List<String> killWhileWriting(LocalCluster cluster) throws InterruptedException {
        try (SteadyWriter writer = new SteadyWriter(cluster.settings(), "acknowledged-", Duration.ZERO)) {
            Sleeper.real().sleep(Duration.ofSeconds(1));
            cluster.close();
            return writer.end();
        }
    }

    private static String best(LocalCluster cluster) throws InterruptedException {
        Map<DataDirectory, String> members = new LinkedHashMap<>();
        for (String member : List.of("etcd1", "etcd2", "etcd3")) {
            members.put(DataDirectories.local().read(data(cluster, member)).orElseThrow(), member);
        }
        return members.get(
                members.keySet().stream().min(DataDirectory.BEST_FIRST).orElseThrow());
    }

    private static Path data(LocalCluster cluster, String member) {
        return cluster.host(member).root().resolve("var/lib/etcd");
    }

    private static Map<String, String> sums(Path directory) throws IOException, InterruptedException {
        Map<String, String> sums = new TreeMap<>();
        Host here = new LocalHost("here", new Supervisor(Map.of(), Sleeper.real()));
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sums.put(directory.relativize(file).toString(), here.files().sha256(file));
            }
        }
        return sums;
    }

    private static RestoreCluster restore(LocalCluster cluster, Path snapshot) {
        return new RestoreCluster(cluster.known(), VerifiedSnapshot.of(snapshot), recovery());
    }

    private static Recovery recovery() {
        return new Recovery(PlanOptions.NONE, BUMP, "fresh", Set.of(), Clock.systemUTC());
    }

    /**
     * Runs {@code operation} in one console after another, each of which is killed after the first change that no other one
     * was killed after.
     *
     * @return what they were killed after
     */
    private static Set<String> recover(LocalCluster cluster, ClusterOperation operation) {
        Set<String> killedAfter = new LinkedHashSet<>();
        while (true) {
            try {
                TestRuns.change(cluster.operations(), cluster.known(), operation, new Killing(killedAfter::add))
                        .requireClear();
                return killedAfter;
            } catch (ConsoleKilled e) {
                assertThat(killedAfter).hasSizeLessThan(60);
            }
        }
    }

    private static void save(EtcdClient client, Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            client.maintenance().snapshot(client.endpoints().getFirst(), (part, _) -> channel.write(part));
        }
    }

    private static long clusterId(LocalCluster cluster) {
        try (EtcdClient client = cluster.connect()) {
            return client.membership().list(false).header().clusterId();
        }
    }

    private static long revision(LocalCluster cluster) {
        try (EtcdClient client = cluster.connect()) {
            return client.maintenance()
                    .status(client.endpoints().getFirst())
                    .header()
                    .revision();
        }
    }

    private static List<Path> parked(LocalCluster cluster) throws IOException {
        try (Stream<Path> files = Files.walk(cluster.known().clusterDirectory().members())) {
            return files.filter(path -> path.getFileName().toString().startsWith("etcd.parked-"))
                    .toList();
        }
    }

    private record Killing(Predicate<String> after) implements PlanListener {
        @Override
        public void stepFinished(StepOutcome outcome) {
            if (outcome.changed() && after.test(outcome.step().title())) {
                throw new ConsoleKilled();
            }
        }
    }

    private static final class ConsoleKilled extends RuntimeException {

        private static final long serialVersionUID = 1L;
    }
}
