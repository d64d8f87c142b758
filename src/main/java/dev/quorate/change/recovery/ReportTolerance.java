package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.List;

/** Tells the operator how many failures the cluster can tolerate, now that another member has joined. */
final class ReportTolerance implements Step {
    private final RunningCluster cluster;
    private List<String> notes = List.of();

    ReportTolerance(RunningCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("count voting members", cluster.name());
    }

    @Override
    public StepState inspect() {
        return notes.isEmpty() ? StepState.needed("count the healthy voting members") : StepState.done();
    }

    @Override
    public void apply() throws InterruptedException {
        Quorum votes = cluster.withVotes(cluster.probe()).votes();
        String tolerance = votes.tolerance() == 0
                ? "cannot tolerate a failure yet"
                : "can tolerate %d %s".formatted(votes.tolerance(), votes.tolerance() == 1 ? "failure" : "failures");
        notes = List.of("%d of %d voting members are healthy, so the cluster %s"
                .formatted(votes.healthy(), votes.voters(), tolerance));
    }

    @Override
    public List<String> details() {
        return notes();
    }

    @Override
    public List<String> notes() {
        return notes;
    }
}
