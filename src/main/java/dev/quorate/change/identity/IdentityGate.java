package dev.quorate.change.identity;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.DestructiveStep;
import dev.quorate.change.step.member.IfReachable;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.MemberSettings;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lets no {@link DestructiveStep} run on a host that has not been identified. A plan lists {@link CheckHostIdentity} only to be refused
 * sooner, and that host is not asked again.
 */
public final class IdentityGate implements StepGate, PlanListener {

    private final OperationContext cluster;
    private final Set<NodeSpec> identified = ConcurrentHashMap.newKeySet();

    public IdentityGate(OperationContext cluster) {
        this.cluster = cluster;
    }

    @Override
    public void stepFinished(StepOutcome outcome) {
        if (outcome.failure().isEmpty() && outcome.step().unwrapped() instanceof CheckHostIdentity check) {
            identified.add(check.member());
        }
    }

    @Override
    public void before(Step step) throws InterruptedException {
        Optional<Node> affected = DestructiveStep.affectedBy(step)
                .filter(node -> node.runtime().site().hasSshHosts());
        if (affected.isEmpty()) {
            return;
        }
        NodeLayout layout = layoutOf(affected.get())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "%s is not in the cluster file, so Quorate cannot check that SSH leads to its machine"
                                .formatted(affected.get().name()),
                        Hint.fix("add the member to the cluster file").thenRepeat()));
        if (identified.contains(layout.member())) {
            return;
        }
        Step check = CheckHostIdentity.of(cluster, layout);
        if (step.unwrapped() instanceof RemoveMember) {
            check = new IfReachable(new IfReachable.Reach(layout.host()), check);
        }
        if (check.inspect() instanceof StepState.Blocked refusal) {
            throw refusal.failure();
        }
        identified.add(layout.member());
    }

    /** A member that moves has one name on two hosts. */
    private Optional<NodeLayout> layoutOf(Node node) {
        List<NodeLayout> places = Stream.concat(
                        Stream.of(cluster.spec()),
                        cluster.cluster().applied().all().stream().map(ClusterDocument::spec))
                .flatMap(spec -> spec.member(node.name()).stream())
                .distinct()
                .map(member -> cluster.layout(member, MemberSettings.State.NEW))
                .toList();
        return places.stream()
                .filter(place -> HostIdentity.isAt(new JoiningMember(node).peerUrls(), place.node()))
                .findFirst()
                .or(() -> places.stream().findFirst());
    }
}
