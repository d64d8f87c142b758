package dev.quorate.change.stages;

import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.step.host.RemoveFirewallRules;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The stages that remove firewall rules which an earlier cluster file needed and the present one does not. */
public final class ObsoleteRules {
    private ObsoleteRules() {}

    /**
     * For a changed cluster file. A member that was only deleted from the file keeps its rules, as it still votes. So do all if a
     * host is left out, as its member may not have moved.
     */
    public static Stage afterEdit(OperationContext cluster) {
        Set<String> names =
                cluster.all().stream().map(layout -> layout.node().formerName()).collect(Collectors.toSet());
        return cluster.cluster()
                .lastComplete()
                .filter(applied ->
                        applied.firewall().kind() == cluster.spec().firewall().kind())
                .map(applied -> applied.withMembers(applied.members().stream()
                        .filter(member -> names.contains(member.name()))
                        .toList()))
                .map(applied -> between(applied, cluster.current()))
                .orElse(Stage.NONE)
                .onlyIf(cluster.reached().size() == cluster.all().size());
    }

    /** @param staying the other members, as they are without {@code gone} at its address */
    public static Stage afterLeaving(NodeSpec gone, OperationContext staying) {
        return between(staying.spec().withMembers(List.of(gone)), staying.current());
    }

    private static Stage between(ClusterSpec before, List<NodeLayout> members) {
        List<RemoveFirewallRules> steps = members.stream()
                .map(layout -> new RemoveFirewallRules(
                        layout.firewall(),
                        FirewallRule.of(before, layout.member()).stream()
                                .filter(rule -> !layout.firewallRules().contains(rule))
                                .toList()))
                .filter(step -> !step.rules().isEmpty())
                .toList();
        return Stage.parallel(steps, step -> step).onlyIf(before.firewall().kind() != FirewallSpec.Kind.NONE);
    }
}
