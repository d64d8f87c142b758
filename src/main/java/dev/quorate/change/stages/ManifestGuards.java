package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.GuardManifest;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.Stage;
import java.util.List;

/** The stages that keep static pods from starting without their data. A single member has no others that it could forget. */
public record ManifestGuards(OperationContext cluster) {
    private List<Node> pods() {
        return cluster.spec().service().hasPods() && cluster.all().size() > 1
                ? OperationContext.nodes(cluster.current())
                : List.of();
    }

    /** Finds the manifests that lack the guard. Needs no quorum. */
    public Stage compare() {
        return Stage.parallel(pods(), GuardManifest::new);
    }

    /** Edits those manifests, and restarts their members one at a time. */
    public Stage apply(RestartRules rules) {
        return Stage.oneByOne(pods(), node -> {
            GuardManifest edit = new GuardManifest(node);
            return new SwitchMember(
                    edit.title(),
                    node.name(),
                    List.of(edit),
                    new RestartMember(node, List.of(edit.awaited()), cluster.etcd(), ExpectedVotes.NONE, rules));
        });
    }
}
