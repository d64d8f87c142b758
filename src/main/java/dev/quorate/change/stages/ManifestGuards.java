package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** The stages that edit the definitions of members, so that they do not start without their data. A single member has no others that it could forget. */
public record ManifestGuards(OperationContext cluster) {
    private List<Node> guarded() {
        return cluster.all().size() > 1
                ? OperationContext.nodes(cluster.current()).stream()
                        .filter(node -> node.runtime().guardDefinition(node).isPresent())
                        .toList()
                : List.of();
    }

    private static MemberRuntime.GuardStep guard(Node node) {
        return node.runtime().guardDefinition(node).orElseThrow();
    }

    /** Finds the manifests that lack the guard. Needs no quorum. */
    public Stage compare() {
        return Stage.parallel(guarded(), ManifestGuards::guard);
    }

    /** Edits those manifests, and restarts their members one at a time. */
    public Stage apply(RestartRules rules) {
        return Stage.oneByOne(guarded(), node -> {
            MemberRuntime.GuardStep edit = guard(node);
            return new SwitchMember(
                    edit.title(),
                    node.name(),
                    List.of(edit),
                    new RestartMember(node, List.of(edit.awaited()), cluster.etcd(), ExpectedVotes.NONE, rules));
        });
    }
}
