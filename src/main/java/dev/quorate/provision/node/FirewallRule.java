package dev.quorate.provision.node;

import dev.quorate.spec.ClusterSpec;
import dev.quorate.spec.ConfigurationSpec;
import dev.quorate.spec.NodeSpec;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** @param source an address or network, or {@code any} */
public record FirewallRule(String source, int port) {

    public static final String ANY = "any";

    /** The rules that let the other members and the sources named in the cluster file reach {@code member}. */
    public static List<FirewallRule> of(ClusterSpec spec, NodeSpec member) {
        ConfigurationSpec.Ports ports = spec.configuration().ports();
        Set<FirewallRule> rules = new LinkedHashSet<>();
        for (NodeSpec other : spec.members()) {
            if (!other.name().equals(member.name())) {
                rules.add(new FirewallRule(other.address(), ports.client()));
                rules.add(new FirewallRule(other.address(), ports.peer()));
            }
        }
        spec.firewall().clients().forEach(source -> rules.add(new FirewallRule(source, ports.client())));
        spec.firewall().peers().forEach(source -> rules.add(new FirewallRule(source, ports.peer())));
        ports.metrics()
                .ifPresent(
                        port -> spec.firewall().metrics().forEach(source -> rules.add(new FirewallRule(source, port))));
        return List.copyOf(rules);
    }
}
