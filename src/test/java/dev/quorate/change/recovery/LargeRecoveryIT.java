package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.Program;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.PutRequest;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.grpc.GrpcClients;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.cluster.records.RecordedRetirements;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.health.MemberState;
import dev.quorate.testing.FailingCommand;
import dev.quorate.testing.LocalCluster;
import dev.quorate.testing.TestRuns;
import dev.quorate.testing.Waits;
import dev.quorate.testing.etcd.EtcdBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A survivor with a large database starts alone, and the other members join it. */
class LargeRecoveryIT {
    private static final long BUMP = 1_000_000_000;
    private static final String VERIFY = "verify cluster";

    @TempDir
    private Path home;

    private LocalCluster cluster;
    private long oldId;

    /** Like the client of a prompt, it refuses to change to another cluster. It was last answered by etcd1. */
    private EtcdClient session;

    @AfterEach
    void stop() {
        session.close();
        cluster.close();
    }

    @Test
    void acceptsWritesBeforeTheDataHasLeftItsHost() throws Exception {
        loseTheQuorum(EtcdBinaries.V3_6);

        List<String> notes = interruptAfter(step -> step.title().equals(VERIFY));

        assertThat(notes).anyMatch(note -> note.startsWith("etcd2 accepts writes now"));
        assertThat(snapshots()).isEmpty();
        assertThat(cluster.state().members()).hasSize(1);
        session.keys().put(PutRequest.of(Bytes.of("between"), Bytes.of("1")));
        assertThat(String.join(
                        "\n",
                        program()
                                .runScript("recover force-new-cluster lab --yes")
                                .error()))
                .contains("the cluster can tolerate 1 failure");
        assertRecovered("kept", "between");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {EtcdBinaries.V3_4, EtcdBinaries.V3_5, EtcdBinaries.V3_7})
    void continuesAfterEveryStep(String version) throws Exception {
        loseTheQuorum(version);
        Set<StepLabel> seen = new HashSet<>();

        while (!seen.contains(new StepLabel("save surviving data", "etcd2"))) {
            interruptAfter(step -> seen.add(step.label()));
        }
        assertThat(program().runScript("recover force-new-cluster lab --yes").status())
                .isZero();

        assertThat(seen).contains(new StepLabel("promote member", "etcd3"));
        assertRecovered("kept");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({
        "move data directory aside, all members have their old data again, recover force-new-cluster",
        "replace data, keeps the new data, cluster up",
        "promote member, keeps the new data, cluster up"
    })
    void canBeAborted(String title, String outcome, String repair) throws Exception {
        loseTheQuorum(EtcdBinaries.V3_5);
        interruptAfter(step -> step.title().equals(title));

        assertThat(program().runScript("recover abort lab --yes").error()).anyMatch(line -> line.contains(outcome));

        assertThat(program().runScript(repair + " lab --yes; recover lab").output())
                .contains("lab: healthy");
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
        assertThat(cluster.missing(List.of("kept"))).isEmpty();
    }

    @Tag("long")
    @Test
    void advisesToContinueWhileMembersAreMissing() throws Exception {
        loseTheQuorum(EtcdBinaries.V3_5);
        interruptAfter(step -> step.title().equals("add member"));

        assertThat(program().runScript("recover lab").output())
                .contains("not all members have joined", "do: recover force-new-cluster lab");
        Failure lost = new Failure("etcd1: cannot connect", "run it again", ExitCode.BAD_CONNECTION);
        assertThat(FailureAdvice.of(cluster.known())
                        .explained(new OperatorException(lost))
                        .failure()
                        .hint())
                .contains("recover abort lab")
                .doesNotContain("--without");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {VERIFY, "add member"})
    void refusesToRestoreOverTheWritesOfTheFirstMember(String title) throws Exception {
        Path snapshot = home.resolve("old.db");
        loseTheQuorum(
                EtcdBinaries.V3_5, () -> program().scriptSucceeds("cluster up lab --yes; snapshot save " + snapshot));
        interruptAfter(step -> step.title().equals(title));
        session.keys().put(PutRequest.of(Bytes.of("between"), Bytes.of("1")));
        String restore = "recover restore " + snapshot + " lab --without etcd3 --yes";

        var refused = program().runScript(restore);

        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.errorText()).contains("etcd2 may have accepted writes", "recover abort lab");
        assertThat(cluster.missing(List.of("kept", "between"))).isEmpty();
        program().scriptSucceeds("recover abort lab --yes; " + restore);
        assertThat(cluster.missing(List.of("kept", "between"))).containsExactly("between");
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"verify cluster, etcd3", "promote member, etcd2"})
    void refusesToRestoreOverTheWritesOfAStoppedCluster(String title, String without) throws Exception {
        Path snapshot = home.resolve("old.db");
        loseTheQuorum(
                EtcdBinaries.V3_5, () -> program().scriptSucceeds("cluster up lab --yes; snapshot save " + snapshot));
        interruptAfter(step -> step.title().equals(title));
        cluster.close();

        var refused = program().runScript("recover restore %s lab --without %s --yes".formatted(snapshot, without));

        assertThat(refused.status()).isEqualTo(1);
        assertThat(refused.errorText()).contains("etcd2 may have accepted writes", "recover abort lab");
    }

    @Tag("long")
    @Test
    void neverRestoresOverTheFirstMemberIfItsHostCannotBeAsked() throws Exception {
        Path snapshot = home.resolve("old.db");
        loseTheQuorum(
                EtcdBinaries.V3_5, () -> program().scriptSucceeds("cluster up lab --yes; snapshot save " + snapshot));
        interruptAfter(step -> step.title().equals(VERIFY));
        session.keys().put(PutRequest.of(Bytes.of("between"), Bytes.of("1")));
        FailingCommand none = new FailingCommand("etcd2", 0, false);
        assertThatThrownBy(() -> restore(snapshot, none)).hasMessageContaining("etcd2 may have accepted writes");
        assertThat(none.sent()).isNotEmpty();

        for (int number = 1; number <= none.sent().size(); number++) {
            FailingCommand fault = new FailingCommand("etcd2", number, false);
            assertThatThrownBy(() -> restore(snapshot, fault), "command %d", number)
                    .isInstanceOf(OperatorException.class);
            assertThat(fault.stoppedAny()).as(fault.toString()).isFalse();
        }

        assertThat(cluster.missing(List.of("kept", "between"))).isEmpty();
    }

    private void restore(Path snapshot, FailingCommand fault) {
        var recovery = new Recovery(PlanOptions.NONE.asRecovery(), BUMP, "other", Set.of(), Clock.systemUTC());
        var state = new StateDirectory(home);
        TestRuns.change(
                LocalCluster.operations(
                        state, fault.among(LocalCluster.hosts(state)), System.getenv(), Optional.empty()),
                cluster.known(),
                new RestoreCluster(cluster.known(), VerifiedSnapshot.of(snapshot), recovery),
                PlanListener.NONE);
    }

    @Tag("long")
    @Test
    void restoresASnapshotIfOnlyTheLostFirstMemberHadTheData() throws Exception {
        Path snapshot = home.resolve("old.db");
        loseTheQuorum(
                EtcdBinaries.V3_5, () -> program().scriptSucceeds("cluster up lab --yes; snapshot save " + snapshot));
        interruptAfter(step -> step.title().equals("record new cluster"));
        cluster.close();

        assertThat(program()
                        .runScript("recover force-new-cluster lab --from etcd1 --yes")
                        .status())
                .isEqualTo(1);
        program().scriptSucceeds("recover restore %s lab --without etcd2 --yes".formatted(snapshot));

        assertThat(program().scriptSucceeds("get kept --print-value-only").output())
                .isEqualToIgnoringWhitespace("1");
    }

    @Tag("long")
    @Test
    void stopsIfTheRecoveryThatWasShownCannotBeContinued() throws Exception {
        loseTheQuorum(EtcdBinaries.V3_5);
        interruptAfter(step -> step.title().equals("add member"));
        ForceNewCluster force = force();
        cluster.operations().preview().of(cluster.known(), force);
        cluster.close();
        cluster.host("etcd2").files().delete(cluster.layout("etcd2").node().logDirectory());

        assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), force, PlanListener.NONE))
                .hasMessageContaining("can no longer be continued");
    }

    @Tag("long")
    @Test
    void startsAloneWithAuthenticationOnlyIfRootCanLogIn() throws Exception {
        loseTheQuorum(
                EtcdBinaries.V3_5,
                () -> program()
                        .scriptSucceeds(
                                "cluster up lab --yes; user add root:right; user grant-role root root; auth enable --yes --user root:right"));
        String recover = "recover force-new-cluster lab --user root:";

        assertThat(program().scriptSucceeds(recover + "wrong --dry-run").text()).doesNotContain("Promote etcd1");
        assertThat(program().runScript(recover + "wrong").text()).contains("only root can add members");
        assertThat(program().scriptSucceeds(recover + "right --dry-run").text()).contains("Promote etcd1");
        assertThat(program().scriptSucceeds(recover + "right --yes").errorText())
                .contains("etcd2 accepts writes now", "can tolerate 1 failure");
    }

    private void loseTheQuorum(String version) throws Exception {
        loseTheQuorum(version, () -> {});
    }

    /** etcd2 survives, after {@code last} has run. */
    private void loseTheQuorum(String version, Runnable last) throws Exception {
        cluster = LocalCluster.of(home, 3).running(version);
        cluster.up();
        try (EtcdClient client = cluster.connect()) {
            for (int megabyte = 0; megabyte < 17; megabyte++) {
                client.keys().put(PutRequest.of(Bytes.of("large/" + megabyte), Bytes.of("x".repeat(1 << 20))));
            }
        }
        put("kept");
        Waits.await("etcd2 has saved all")
                .until(() -> DataDirectories.local()
                        .database(cluster.layout("etcd2").node().database())
                        .filter(saved -> saved.size() > 17 << 20)
                        .isPresent());
        try (EtcdClient client = cluster.connect()) {
            oldId = client.at(client.endpoints().get(1))
                    .keys()
                    .range(RangeRequest.HEALTH)
                    .header()
                    .clusterId();
        }
        session = new GrpcClients().connect(cluster.settings(), new RecordedRetirements(new StateDirectory(home)));
        session.at(session.endpoints().getFirst()).keys().range(RangeRequest.HEALTH);
        last.run();
        cluster.close();
        for (String member : List.of("etcd1", "etcd3")) {
            cluster.host(member).files().delete(cluster.layout(member).node().logDirectory());
            cluster.host(member).files().delete(cluster.layout(member).node().database());
        }
    }

    private void put(String key) {
        try (EtcdClient client = cluster.connect()) {
            client.keys().put(PutRequest.of(Bytes.of(key), Bytes.of("1")));
        }
    }

    /** Returns the notes of the steps up to the first change that {@code last} accepts. */
    private List<String> interruptAfter(Predicate<Step> last) {
        List<String> notes = new ArrayList<>();
        PlanListener interruption = new PlanListener() {
            @Override
            public void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
                for (StepOutcome outcome : outcomes) {
                    notes.addAll(outcome.step().notes());
                    if (outcome.changed() && last.test(outcome.step())) {
                        throw new Interruption();
                    }
                }
            }
        };
        assertThatThrownBy(() -> TestRuns.change(cluster.operations(), cluster.known(), force(), interruption))
                .isInstanceOf(Interruption.class);
        return notes;
    }

    private static ForceNewCluster force() {
        var recovery = new Recovery(PlanOptions.NONE.asRecovery(), BUMP, "fresh", Set.of(), Clock.systemUTC());
        return new ForceNewCluster("lab", recovery, Optional.empty(), Optional.empty());
    }

    private void assertRecovered(String... keys) throws Exception {
        assertThat(cluster.missing(List.of(keys))).isEmpty();
        assertThat(cluster.state().votes().healthy()).isEqualTo(3);
        assertThat(cluster.state().clusterId()).isNotEqualTo(oldId);
        long revision = cluster.state()
                .leader()
                .flatMap(MemberState::status)
                .orElseThrow()
                .header()
                .revision();
        assertThat(revision > BUMP)
                .isEqualTo(RestoreTool.bumps(cluster.known().spec().etcd().version()));
        assertThat(snapshots())
                .singleElement()
                .satisfies(file -> assertThat(VerifiedSnapshot.of(file).size()).isGreaterThan(17 << 20));
        assertThat(RecoveryRecord.read(cluster.known().clusterDirectory())).isEmpty();
        assertThat(cluster.up().changes()).isZero();
    }

    private List<Path> snapshots() throws IOException {
        try (Stream<Path> files = Files.walk(cluster.known().clusterDirectory().directory())) {
            return files.filter(file -> file.getFileName().toString().matches("survivor-.*\\.db"))
                    .toList();
        }
    }

    private Program program() {
        return new Program(home).findingEtcd();
    }
}
