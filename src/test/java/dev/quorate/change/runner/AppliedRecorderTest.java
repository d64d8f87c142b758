package dev.quorate.change.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.rolling.RollingMember;
import dev.quorate.change.rolling.SwitchMember;
import dev.quorate.change.rolling.WayBack;
import dev.quorate.change.up.ClusterUp;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.session.StateDirectory;
import dev.quorate.testing.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppliedRecorderTest {

    private final List<String> notes = new ArrayList<>();

    private static final String APPLIED = """
        name: prod
        token: house
        etcd:
          version: 3.5.30
        members:
          - name: etcd1
            address: 10.0.0.1
          - name: etcd2
            address: 10.0.0.2
            host: old-alias
        configuration:
          tls: {clients: none, peers: none}
        """;
    private static final String LIMIT = "  options: {max-request-bytes: 2000}\n";
    private static final String PORT = "  ports: {peer: 2390}\n";

    @TempDir
    Path home;

    private ClusterDirectory directory;

    @BeforeEach
    void aClusterThatMatchesItsFile() {
        directory = new ClusterDirectory(new StateDirectory(home).cluster("prod"));
        KnownCluster cluster = drafted(APPLIED);
        JoinedMembers.keep(directory, cluster.spec());
        cluster.recordApplied();
    }

    private record Restart(String member) implements Step {
        @Override
        public StepLabel label() {
            return new StepLabel("restart member", member);
        }

        @Override
        public StepState inspect() {
            return StepState.needed("it has other settings");
        }

        @Override
        public void apply() {}

        @Override
        public boolean isPausePoint() {
            return true;
        }

        StepOutcome done() {
            return new StepOutcome(this, inspect(), true, Optional.empty(), Duration.ZERO);
        }
    }

    @Test
    void aChangeThatHasSwitchedNoMemberBecomesADraftAgain() {
        AppliedRecorder recorder = begun();
        assertThat(running().document().text()).contains(LIMIT);

        recorder.afterFailure();

        assertThat(running().document().text()).isEqualTo(APPLIED);
    }

    @Test
    void aMemberThatIsSwitchedDuringAnAbortKeepsTheTarget() {
        AppliedRecorder recorder = begun();

        new AppliedJournal(directory).abandonTarget();
        recorder.stepFinished(new Restart("etcd1").done());
        recorder.afterFailure();

        assertThat(running().applied().switched()).containsOnlyKeys("etcd1");
        assertThat(running().document().text()).contains(LIMIT);
    }

    @Test
    void aMemberThatHasOnlyTheCertificatesForItsMoveIsNotSwitched() {
        KnownCluster moving = drafted(APPLIED.replace("10.0.0.1", "10.0.0.9"));
        var recorder = new AppliedRecorder(moving, new ClusterUp(PlanOptions.NONE), notes::add);
        NodeLayout member = moving.layouts(each -> new FakeHost(each.name())).getFirst();
        var step = new ReplaceCertificates(null, RollingMember.atOnce(member), new Restart("etcd1"));
        recorder.begin(Optional.empty());
        recorder.before(step);

        recorder.stepFinished(
                new StepOutcome(step, StepState.needed("they differ"), true, Optional.empty(), Duration.ZERO));

        assertThat(running().applied().switched()).isEmpty();
    }

    @Test
    void aMemberWhoseConsoleIsKilledDuringItsMoveCanBeMovedBack() {
        recorderOf(APPLIED + PORT).before(move(true));
        new AppliedJournal(directory).abandonTarget();

        assertThat(movedBack()).containsExactly("etcd1");
    }

    @Test
    void aMemberWhoseConsoleIsKilledOnItsWayBackCanStillBeMovedBack() {
        recorderOf(APPLIED + PORT).before(move(true));

        recorderOf(APPLIED).before(move(true));

        assertThat(movedBack()).containsExactly("etcd1");
    }

    @ParameterizedTest
    @CsvSource({"true, false, 0", "false, false, 1", "true, true, 1"})
    void aMoveThatFailsStaysOnRecordUnlessItWasUndone(boolean undoes, boolean interrupted, int moved) {
        AppliedRecorder recorder = recorderOf(APPLIED + PORT);
        Step step = move(undoes);
        FailureException failure = interrupted
                ? new Interruption(new InterruptedException())
                : OperatorException.of(ExitCode.ERROR, "the port is in use");
        recorder.before(step);

        recorder.stepFinished(failed(step, failure));

        assertThat(movedBack()).hasSize(moved);
    }

    @Test
    void aMoveStaysOnRecordIfItsWayBackHasLeftTheNewPeerUrl() {
        AppliedRecorder recorder = recorderOf(APPLIED + PORT);
        var back = new WayBack(null, List::of, List.of(new Restart("etcd1")));
        Step step = new SwitchMember("move member", "etcd1", List.of(), back);
        recorder.before(step);

        recorder.stepFinished(failed(step, OperatorException.of(ExitCode.ERROR, "the port is in use")));

        assertThat(movedBack()).containsExactly("etcd1");
    }

    private static StepOutcome failed(Step step, FailureException failure) {
        return new StepOutcome(step, StepState.needed("due"), false, Optional.of(failure), Duration.ZERO);
    }

    private static Step move(boolean undoes) {
        Optional<WayBack> back = undoes ? Optional.of(new WayBack(null, List::of)) : Optional.empty();
        return new SwitchMember("move member", "etcd1", List.of(), null, back);
    }

    /** The members that the first file would move now. */
    private List<String> movedBack() {
        return drafted(APPLIED).layouts(each -> new FakeHost(each.name())).stream()
                .filter(layout -> layout.move().isPresent())
                .map(NodeLayout::name)
                .toList();
    }

    @Test
    void aMemberThatCannotBeRecordedDoesNotStopThePlan() throws IOException {
        Files.writeString(directory.state(StateFile.MOVES).path(), "not a directory");

        begun().stepFinished(new Restart("etcd1").done());

        assertThat(notes).singleElement().asString().contains("could not record the new settings of etcd1");
    }

    private AppliedRecorder begun() {
        AppliedRecorder recorder = recorderOf(APPLIED + LIMIT);
        recorder.before(new Restart("etcd1"));
        return recorder;
    }

    private AppliedRecorder recorderOf(String file) {
        var recorder = new AppliedRecorder(drafted(file), new ClusterUp(PlanOptions.NONE), notes::add);
        recorder.begin(Optional.empty());
        return recorder;
    }

    private KnownCluster drafted(String text) {
        ClusterFile.write(directory.file(), text, true);
        return KnownCluster.of(ClusterFile.read(directory.file()), directory);
    }

    private KnownCluster running() {
        return KnownCluster.withoutDraft(directory.file(), new StateDirectory(home));
    }
}
