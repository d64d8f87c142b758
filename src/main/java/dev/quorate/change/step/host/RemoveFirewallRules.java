package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.firewall.Firewall;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;

/** Removes the firewall rules that were added for a member. */
public record RemoveFirewallRules(Firewall firewall, List<FirewallRule> rules) implements Step {

    public RemoveFirewallRules {
        rules = List.copyOf(rules);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("remove firewall rules", firewall.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<String> left = left().stream().map(ShellCommand::toString).toList();
        return left.isEmpty() ? StepState.done("none", warnings()) : StepState.needed("the rules exist", left);
    }

    /** A rule in another spelling may open other ports too, and is left to the operator. */
    private List<String> warnings() throws InterruptedException {
        List<Firewall.Rules> present = firewall.isThere() ? firewall.rules() : List.of();
        return rules.stream()
                .filter(rule -> present.stream().anyMatch(each -> each.allows(rule)))
                .map(rule -> ("port %d is still open to %s because of a rule that Quorate did not create. Delete the"
                                + " rule with %s")
                        .formatted(rule.port(), rule.source(), firewall.program()))
                .toList();
    }

    private List<ShellCommand> left() throws InterruptedException {
        List<ShellCommand> commands = new ArrayList<>();
        if (!firewall.isThere()) {
            return commands;
        }
        for (Firewall.Rules present : firewall.rules()) {
            for (FirewallRule rule : rules) {
                if (present.has(rule)) {
                    commands.add(present.delete(rule));
                }
            }
        }
        return commands;
    }

    @Override
    public void apply() throws InterruptedException {
        for (ShellCommand command : left()) {
            firewall.host().run(command).orThrow();
        }
    }
}
