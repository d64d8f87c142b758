package dev.quorate.feature.practice.drill;

import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import java.util.List;

/** Members crash and have no data afterwards. */
record DiskLoss() implements Disaster {

    @Override
    public Stage check(DrillContext drill) {
        return drill.onVictims(member -> new HiddenData(member.node()).check());
    }

    @Override
    public List<Stage> cause(DrillContext drill) {
        return List.of(drill.crashVictims(), drill.onVictims(member -> new HiddenData(member.node()).hide()));
    }

    @Override
    public List<Stage> undo(DrillContext drill) {
        return List.of(
                drill.onVictims(member -> new HiddenData(member.node()).checkNoOtherData()),
                drill.onVictims(member -> checkStillMember(drill, member.node())),
                drill.onVictims(member -> new HiddenData(member.node()).putBack()));
    }

    /** If the others went on without them, members with their old data could serve as a second cluster. */
    private static Step checkStillMember(DrillContext drill, Node node) {
        return new CheckRequirement(
                node.name(),
                () -> !new HiddenData(node).exists()
                        || (!drill.cluster().clusterDirectory().has(StateFile.RECOVERY) && !isRemoved(drill, node)),
                "its old data cannot be restored, because the member has been removed from the cluster or"
                        + " a recovery is unfinished",
                "complete the recovery, or run: member replace " + node.name());
    }

    private static boolean isRemoved(DrillContext drill, Node node) throws InterruptedException {
        return drill.cluster()
                .etcd(drill.cluster().currentBut(node.name()))
                .tryProbe()
                .filter(state -> state.members().stream()
                        .noneMatch(member -> member.name().equals(node.name())))
                .isPresent();
    }
}
