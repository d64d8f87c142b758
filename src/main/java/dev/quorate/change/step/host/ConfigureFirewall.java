package dev.quorate.change.step.host;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.firewall.Firewall;
import dev.quorate.cluster.firewall.FirewallRule;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import java.util.ArrayList;
import java.util.List;

/**
 * Adds the firewall rules that a member needs, and leaves all other rules alone. A firewall that is off stays off, and an
 * active one is never reloaded: either could lock out the operator, whose SSH access may depend on a rule that was never
 * saved.
 */
public record ConfigureFirewall(Firewall firewall, List<FirewallRule> rules) implements Step {

    public ConfigureFirewall {
        rules = List.copyOf(rules);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("configure firewall", firewall.host().name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!firewall.isThere()) {
            return StepState.blocked(
                    firewall.program() + " is not installed",
                    "install it, or choose a different firewall in the cluster file");
        }
        List<ShellCommand> missing = missing();
        if (!missing.isEmpty()) {
            return StepState.needed(
                    "rules are missing",
                    missing.stream().map(ShellCommand::toString).toList());
        }
        return firewall.isOn()
                ? StepState.done()
                : StepState.done(
                        "",
                        List.of(firewall.program()
                                + " is turned off, so nothing is blocked. Allow SSH first, then turn it on"));
    }

    private List<ShellCommand> missing() throws InterruptedException {
        List<ShellCommand> commands = new ArrayList<>();
        for (Firewall.Rules present : firewall.rules()) {
            for (FirewallRule rule : rules) {
                if (!present.allows(rule)) {
                    commands.add(present.add(rule));
                }
            }
        }
        return commands;
    }

    @Override
    public void apply() throws InterruptedException {
        for (ShellCommand command : missing()) {
            firewall.host().run(command).orThrow();
        }
    }
}
