package dev.quorate.feature.admin.space;

import dev.quorate.change.operation.ApiOperation;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Defragments the members that are worth it, one after another, the leader last. Skips members that do not respond. */
record DefragmentCluster(DefragPolicy policy) implements ApiOperation {

    @Override
    public String name() {
        return "defrag --rolling";
    }

    @Override
    public List<Stage> plan(RunningCluster cluster, ClusterState state) {
        return List.of(members(cluster, state, policy, () -> true));
    }

    /** @param compacted see {@link DefragmentMember} */
    static Stage members(RunningCluster cluster, ClusterState state, DefragPolicy policy, BooleanSupplier compacted) {
        List<String> answering = state.members().stream()
                .filter(member -> member.status().isPresent())
                .map(MemberState::name)
                .toList();
        return Stage.oneByOne(answering, member -> new DefragmentMember(member, cluster, policy, compacted));
    }

    @Override
    public PlanSummary summary(PlanReport preview) {
        List<String> sizes = preview.outcomes().stream()
                .filter(outcome -> outcome.before() instanceof StepState.Needed)
                .flatMap(outcome -> outcome.step().unwrapped() instanceof DefragmentMember member
                        ? member.forecast().stream()
                        : Stream.empty())
                .toList();
        return PlanSummary.of("defragment one member at a time", Listed.NONE)
                .with(Topic.CHANGES, sizes)
                .with(Topic.CLIENTS, "a member does not respond while it is being defragmented");
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption(
                "members will be defragmented one at a time, and each member will not respond while it is"
                        + " being defragmented");
    }
}
