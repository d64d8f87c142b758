package dev.quorate.cluster.firewall;

import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.NodeSpec;
import java.math.BigInteger;
import java.net.InetAddress;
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

    /** {@code rules} without those for an address in a network that another of them allows. */
    public static List<FirewallRule> withoutImplied(List<FirewallRule> rules) {
        return rules.stream()
                .filter(rule -> rules.stream().noneMatch(other -> !other.equals(rule) && other.implies(rule)))
                .toList();
    }

    private boolean implies(FirewallRule rule) {
        return port == rule.port && (source.equals(ANY) || isNetworkOf(rule.source));
    }

    private boolean isNetworkOf(String address) {
        int slash = source.indexOf('/');
        if (slash < 0) {
            return false;
        }
        try {
            byte[] network = InetAddress.ofLiteral(source.substring(0, slash)).getAddress();
            byte[] host = InetAddress.ofLiteral(address).getAddress();
            int hostBits = network.length * Byte.SIZE - Integer.parseInt(source.substring(slash + 1));
            return network.length == host.length
                    && new BigInteger(1, network).xor(new BigInteger(1, host)).bitLength() <= hostBits;
        } catch (IllegalArgumentException e) {
            return false; // a name, or another network
        }
    }
}
