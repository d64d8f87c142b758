package dev.quorate.change.recovery;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.kernel.plan.ForwardingStep;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import java.util.List;
import java.util.Optional;

/**
 * The stops of one run of a recovery. Nothing is stopped before the {@link RecoveryMeans} have been tried. If the run fails before it has touched any
 * member's data, what it stopped is started again.
 */
final class RecoveryOutage {

    private final RecoveryMeans means;
    private final RunningCluster cluster;

    /** Known without asking the hosts, because the loss of a host may be the failure. */
    private volatile boolean untouched;

    /** @param untouched whether the earlier runs of this recovery have left all members their old data */
    RecoveryOutage(RecoveryMeans means, RunningCluster cluster, boolean untouched) {
        this.means = means;
        this.cluster = cluster;
        this.untouched = untouched;
    }

    /** For a stage whose steps have their own reversal. */
    Stage stopping(Stage stage) {
        return stage.map(GuardedStop::new);
    }

    /** For a step that stops {@code node}. */
    Step stopping(Step stop, Node node, DeletedDatabases deleted) {
        return new GuardedStop(new MemberStop(stop, node, deleted));
    }

    /** For a stage that moves or changes the data of members. */
    Stage touchingData(Stage stage) {
        return stage.map(step -> new DataChange(step, this));
    }

    private record DataChange(Step wrapped, RecoveryOutage outage) implements ForwardingStep {

        @Override
        public void apply() throws InterruptedException {
            outage.untouched = false;
            wrapped.apply();
        }
    }

    private final class GuardedStop implements ForwardingStep {

        private final Step stop;

        GuardedStop(Step stop) {
            this.stop = stop;
        }

        @Override
        public Step wrapped() {
            return stop;
        }

        @Override
        public void apply() throws InterruptedException {
            means.require();
            stop.apply();
        }

        @Override
        public Optional<Step> reversal() {
            return untouched ? stop.reversal() : Optional.empty();
        }
    }

    /** A member that was paused or crashing is not started, and neither is one whose database file is not the one that it ran with. */
    private final class MemberStop implements ForwardingStep {

        private final Step stop;
        private final Node node;
        private final DeletedDatabases deleted;
        private volatile boolean wasRunning;

        MemberStop(Step stop, Node node, DeletedDatabases deleted) {
            this.stop = stop;
            this.node = node;
            this.deleted = deleted;
        }

        @Override
        public Step wrapped() {
            return stop;
        }

        @Override
        public void apply() throws InterruptedException {
            node.host().survey(List.of(node::status, () -> UnitHook.refusalOfErasure(node)));
            wasRunning = node.state() == ServiceStatus.State.RUNNING;
            stop.apply();
        }

        @Override
        public Optional<Step> reversal() {
            return wasRunning && !deleted.include(node)
                    ? Optional.of(new StartMember(node, cluster))
                    : Optional.empty();
        }
    }
}
