package dev.quorate.change.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.testing.FakeHost;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class DriftViewTest {

    private static final ClusterSpec SPEC =
            ClusterSpec.of("prod", List.of(NodeSpec.of("etcd1", "10.0.0.1"), NodeSpec.of("etcd2", "10.0.0.2")));

    private record Found(String title, String target, StepState state, boolean changes, boolean exposesSecrets)
            implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel(title, target);
        }

        static Found of(String title, String target, StepState state) {
            return new Found(title, target, state, true, false);
        }

        @Override
        public StepState inspect() {
            return state;
        }

        @Override
        public void apply() {
            throw new AssertionError("drift only looks");
        }
    }

    @Test
    void saysWhatIsAndWhatShouldBeWithOpenSecretsFirst() {
        StepState edited = StepState.needed(
                "/etc/etcd/etcd.yaml is different",
                List.of(
                        Change.removed("quota: 1"),
                        Change.removed("port: 22379"),
                        Change.added("port: 2379"),
                        Change.removed("snapshot-count: 5"),
                        Change.added("cors: x")));
        StepState open = StepState.needed(
                "keys are different", List.of(Change.file(Path.of("/pki/a.key"), "is 0644, should be 0600")));

        DriftView drift = drift(
                Found.of("write node configuration", "etcd1", edited),
                new Found("distribute certificates", "etcd2", open, true, true));

        assertThat(lines(drift))
                .containsExactly(
                        "etcd2: keys are different",
                        "    /pki/a.key is 0644, should be 0600",
                        "etcd1: /etc/etcd/etcd.yaml is different",
                        "    is         port: 22379",
                        "    should be  port: 2379",
                        "    lacks      cors: x",
                        "    unwanted   quota: 1",
                        "    unwanted   snapshot-count: 5",
                        "2 differences on etcd2, etcd1");
    }

    @Test
    void omitsLinesThatOnlyMoveAndShowsEachFileByItself() {
        StepState edited = StepState.needed(
                "files are different",
                List.of(
                        Change.file(Path.of("/a"), "differs"),
                        Change.removed("ETCD_NAME=etcd2"),
                        Change.removed(""),
                        Change.removed("# TLS settings"),
                        Change.removed("ETCD_MAX_WALS=5"),
                        Change.added("ETCD_NAME=etcd2"),
                        Change.file(Path.of("/b"), "differs"),
                        Change.added("# a comment")));

        assertThat(lines(drift(Found.of("write node configuration", "etcd1", edited))))
                .containsExactly(
                        "etcd1: files are different",
                        "    /a differs",
                        "    unwanted   ETCD_MAX_WALS=5",
                        "    /b differs",
                        "    only comments, blank lines or the order of lines differ",
                        "1 difference on etcd1");
    }

    @Test
    void countsNeitherChecksNorWhatFollowsFromDifferences() {
        StepState restart = StepState.needed("its configuration changes", List.of("restart etcd"));

        DriftView drift = drift(
                Found.of("write unit", "etcd1", StepState.needed("it is missing")),
                new Found("wait until healthy", "prod", StepState.needed("no leader"), false, false),
                new Restart(Found.of("restart member", "etcd1", restart)),
                Found.of("write and read", "prod", StepState.unknownUntil("wait until healthy", "too early")));

        assertThat(lines(drift))
                .containsExactly(
                        "etcd1: it is missing",
                        "cluster up would also restart etcd1: its configuration changes",
                        "1 difference on etcd1");
        assertThat(drift.remark()).isEmpty();
    }

    @Test
    void aProcessThatRunsWithWhatItsFilesSaidBeforeDiffers() {
        DriftView drift =
                drift(new Restart(Found.of("restart member", "etcd1", StepState.needed("it was started before"))));

        assertThat(drift.agrees()).isFalse();
        assertThat(lines(drift)).containsExactly("etcd1: it was started before", "1 difference on etcd1");
    }

    @Test
    void anUnhealthyClusterWhoseHostsAgreeIsRemarkedUpon() {
        DriftView drift = drift(new Found("wait until healthy", "prod", StepState.needed("no leader"), false, false));

        assertThat(drift.agrees()).isTrue();
        assertThat(drift.remark()).contains("prod is not healthy: no leader");
        assertThat(lines(drift)).containsExactly("no differences");
    }

    @Test
    void whatOneHostRefusesHidesNothingOfAnother() {
        DriftView drift = drift(
                Found.of("check host", "etcd1", StepState.blocked("its disk is full", "make room")),
                Found.of("write unit", "etcd2", StepState.needed("it is missing")));

        assertThat(lines(drift))
                .containsExactly(
                        "cannot use the host etcd1: its disk is full",
                        "    make room",
                        "etcd2: it is missing",
                        "1 difference on etcd2");
    }

    /** Counts as a restart, which is recognised by its class, and answers as {@code wrapped} does. */
    private record Restart(Step wrapped) implements ForwardingStep {
        @Override
        public Step unwrapped() {
            var layout = new NodeLayout(
                    SPEC, SPEC.members().getFirst(), new FakeHost("etcd1"), MemberSettings.State.NEW, true);
            var cluster = new RunningCluster("prod", null, null, null);
            return new RestartMember(layout.node(), List.of(), cluster, ExpectedVotes.NONE, RestartRules.DEFAULT);
        }
    }

    private static DriftView drift(Step... steps) {
        Plan plan =
                new Plan("cluster up", "run it again", List.of(new Stage("all", Stage.Order.PARALLEL, List.of(steps))));
        PlanReport report = new PlanRunner(Clock.systemUTC(), 4).preview(plan, PlanListener.NONE);
        return DriftView.of(report, SPEC, false);
    }

    private static List<String> lines(DriftView drift) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        drift.lines(bytes -> lines.writeBytes(bytes));
        return lines.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
