package dev.quorate.change.rolling;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.member.ExpectedVotes;
import dev.quorate.change.step.member.RestartMember;
import dev.quorate.change.step.member.RestartRules;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.SettingsEdits;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The stages that edit the definitions of members, so that they do not start without their data. A single member has no others that it could forget. */
public record ManifestGuards(OperationContext cluster) {
    private List<NodeLayout> guarded() {
        return cluster.all().size() > 1 ? cluster.current() : List.of();
    }

    /** Finds the manifests that lack the guard. Needs no quorum. */
    public Stage compare() {
        return Stage.whereAny(
                OperationContext.nodes(guarded()),
                node -> node.runtime().settings().guardDefinition(node));
    }

    /** Edits those manifests, and restarts their members one at a time. */
    public Stage apply(RestartRules rules) {
        List<Step> switches = new ArrayList<>();
        for (NodeLayout layout : guarded()) {
            Node node = layout.node();
            SettingsEdits edits = node.runtime().settings();
            edits.guardDefinition(node).ifPresent(edit -> {
                var restart =
                        new RestartMember(node, List.of(edit.awaited()), cluster.etcd(), ExpectedVotes.NONE, rules);
                var wayBack = new WayBack(restart, () -> edits.files(layout));
                switches.add(new SwitchMember(edit.title(), node.name(), List.of(edit), wayBack));
            });
        }
        return Stage.oneByOne(switches, Function.identity());
    }
}
