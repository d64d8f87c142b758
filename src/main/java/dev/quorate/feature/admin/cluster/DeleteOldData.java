package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.cluster.data.KnownMembership;
import dev.quorate.cluster.data.OldData;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.util.Optional;

/** Deletes what a repair has moved aside, if the cluster is proved to have its content. */
record DeleteOldData(
        OldData listed, Node node, RunningCluster cluster, KnownMembership known, ClusterDirectory directory)
        implements DestructiveStep {

    @Override
    public Optional<Node> affected() {
        return Optional.of(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("delete old data", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        OldData old = listed.on(node);
        if (old.parts().isEmpty()) {
            return StepState.done("already deleted");
        }
        if (directory.has(StateFile.RECOVERY)) {
            return StepState.blocked(
                    "a recovery of %s is unfinished, and may still need the old data".formatted(cluster.name()),
                    Hint.diagnose("run 'recover %s'".formatted(cluster.name())).thenRepeat());
        }
        Optional<StepState.Blocked> refusal = new OldDataProof(old, cluster, known).refusal(old.facts());
        if (refusal.isPresent()) {
            return StepState.blocked(
                    "%s is kept, because %s"
                            .formatted(old.directory(), refusal.get().reason()),
                    refusal.get().hint());
        }
        return StepState.needed(
                "the cluster has its data",
                old.parts().stream().map(part -> "delete " + part).toList());
    }

    @Override
    public void apply() throws InterruptedException {
        for (Path part : listed.parts()) {
            node.run(ShellCommand.changes("rm", "-rf", "--", part)).orThrow();
        }
    }
}
