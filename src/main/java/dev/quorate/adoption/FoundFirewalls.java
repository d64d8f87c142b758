package dev.quorate.adoption;

import dev.quorate.cluster.node.Firewall;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.FirewallSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The firewalls of all members' hosts, and the settings of a cluster file that would produce their rules for etcd. */
record FoundFirewalls(List<Firewall> firewalls) {

    /** Takes the sources that all hosts allow, so that applying the file opens no port to anyone but members. */
    Adoption addTo(Adoption adoption) throws InterruptedException {
        FirewallSpec.Kind kind = firewalls.getFirst().kind();
        if (firewalls.stream().anyMatch(firewall -> firewall.kind() != kind)) {
            return adoption.and(
                    "the hosts do not all use the same firewall, so Quorate will not manage their firewalls");
        }
        if (kind == FirewallSpec.Kind.NONE) {
            return adoption;
        }
        List<Firewall.Rules> rules = new ArrayList<>();
        for (Firewall firewall : firewalls) {
            rules.add(firewall.rules().getFirst());
        }
        ClusterSpec spec = adoption.spec();
        ConfigurationSpec.Ports ports = spec.configuration().ports();
        if (rules.stream().allMatch(host -> host.sources(ports.peer()).isEmpty())) {
            return adoption.and(
                    "no %s rule specifies port %d and its allowed sources, so Quorate will not manage the firewalls"
                            .formatted(firewalls.getFirst().program(), ports.peer()));
        }
        List<String> metrics =
                ports.metrics().isPresent() ? sources(rules, ports.metrics().getAsInt(), spec) : List.of();
        FirewallSpec found = new FirewallSpec(
                kind, sources(rules, ports.client(), spec), sources(rules, ports.peer(), spec), metrics);
        return new Adoption(spec.withFirewall(found), adoption.remarks(), adoption.complete());
    }

    private static List<String> sources(List<Firewall.Rules> hosts, int port, ClusterSpec spec) {
        Set<String> sources = new LinkedHashSet<>(hosts.getFirst().sources(port));
        hosts.forEach(host -> sources.retainAll(host.sources(port)));
        spec.members().forEach(member -> sources.remove(member.address()));
        return List.copyOf(sources);
    }
}
