package dev.quorate.change.tls;

import dev.quorate.base.failure.Hint;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.CheckStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.Optional;

/**
 * Checks that every member can take part in a switch to TLS. One that does not is cut off from the others.
 *
 * @param names the members of the cluster file
 */
record CheckAllServe(List<String> names, RunningCluster cluster) implements CheckStep {

    CheckAllServe {
        names = List.copyOf(names);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("check members for TLS", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        Optional<ClusterState> state = cluster.tryProbe();
        if (state.isEmpty()) {
            return StepState.blocked(
                    "no member responds with the settings that it had before the change of the cluster file",
                    "if TLS was turned on from another machine, run 'cluster adopt' with --force; otherwise undo the"
                            + " change and run 'recover'");
        }
        for (MemberState member : state.get().members()) {
            if (!names.contains(member.name())) {
                return StepState.blocked(
                        "the member %s is not in the cluster file, so it would be cut off".formatted(member.name()),
                        "add it to the cluster file, or run 'member remove %s'".formatted(member.name()));
            }
            if (!member.votes()) {
                return StepState.blocked(
                        member.name() + " is a learner", "promote it first: member promote " + member.name());
            }
            if (!member.healthy()) {
                return StepState.blocked(
                        member.name() + " is not healthy, and every member must be restarted",
                        Hint.diagnose("undo the change of the cluster file, and run 'recover' first"));
            }
        }
        return StepState.done();
    }
}
