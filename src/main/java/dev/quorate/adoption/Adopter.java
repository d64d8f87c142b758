package dev.quorate.adoption;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.firewall.Firewall;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ConfigurationSpec;
import dev.quorate.model.spec.FirewallSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adopts an existing cluster: reads its member list, then inspects each host.
 *
 * @param hosts returns the host of a member
 */
public record Adopter(Function<NodeSpec, Host> hosts) {

    /**
     * What to adopt, and how.
     *
     * @param name name of the cluster
     * @param version the etcd version that the members run
     * @param unit the unit that starts etcd on every host; searched for if empty
     * @param ssh how to reach the hosts
     */
    public record Request(String name, EtcdVersion version, Optional<String> unit, SshSpec ssh) {}

    /**
     * The members in the member list, each with the address for SSH.
     *
     * @param ways the addresses for SSH by member name, where they differ from those in the member list
     */
    public static List<NodeSpec> nodes(List<Member> members, Map<String, String> ways) {
        List<NodeSpec> nodes = new ArrayList<>();
        for (Member member : members) {
            String host = hostOf(member)
                    .orElseThrow(() -> OperatorException.of(
                            ExitCode.INVALID_INPUT, "member " + member.hexId() + " has no URL that contains a host"));
            String name = member.started() ? member.name().strip() : member.hexId();
            nodes.add(NodeSpec.of(name, host).withHost(Optional.ofNullable(ways.get(name))));
        }
        return nodes;
    }

    static Optional<String> hostOf(Member member) {
        return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
                .map(FoundUrl::parse)
                .flatMap(Optional::stream)
                .map(FoundUrl::host)
                .findFirst();
    }

    /** Inspects the hosts of all {@code nodes}, in order. Fails if one of them cannot be read. */
    public Adoption adopt(List<NodeSpec> nodes, Request request) throws InterruptedException {
        return adopt(nodes, Set.of(), request);
    }

    /** @param down the names of the members whose hosts need not be readable; not all of {@code nodes} */
    public Adoption adopt(List<NodeSpec> nodes, Set<String> down, Request request) throws InterruptedException {
        List<FoundMember> found = new ArrayList<>();
        List<NodeSpec> unread = new ArrayList<>();
        Map<String, Failure> failures = new TreeMap<>();
        for (NodeSpec node : nodes) {
            try {
                found.add(new MemberInspector(hosts.apply(node), request.version())
                        .at(node, request.unit())
                        .placed());
            } catch (OperatorException e) {
                if (!down.contains(node.name())) {
                    throw e;
                }
                unread.add(node);
                failures.put(node.sshHost(), e.failure());
            }
        }
        List<NodeSpec> read =
                nodes.stream().filter(node -> !unread.contains(node)).toList();
        return adoption(read, found, request)
                .withUnread(
                        ParallelWork.onHosts(
                                unread,
                                node -> node.host().isPresent()
                                        ? node
                                        : new NameLookup(hosts.apply(read.getFirst())).resolved(node)),
                        failures);
    }

    private Adoption adoption(List<NodeSpec> nodes, List<FoundMember> found, Request request)
            throws InterruptedException {
        Adoption adoption = new RoundTrip(found, nodes.stream().map(hosts).toList())
                .check(Adoption.of(request.name(), found, request.version(), request.ssh()));
        List<Firewall> firewalls = IntStream.range(0, nodes.size())
                .mapToObj(index -> new Firewall(
                        hosts.apply(nodes.get(index)),
                        found.get(index).host().firewall(),
                        nodes.get(index).address()))
                .toList();
        if (adoption.spec().service().hasPods()) {
            return adoption; // the rules of a node serve more than etcd, and the CA stays with kubeadm
        }
        adoption = new FoundFirewalls(firewalls).addTo(adoption);
        for (String unknown : new FoundCertificates(found).unknown()) {
            adoption = adoption.and(unknown
                    + ": the certificate could not be read, so the cluster file uses the default certificate settings");
        }
        return adoption;
    }

    /** The firewalls of all members' hosts, and the settings of a cluster file that would produce their rules for etcd. */
    private record FoundFirewalls(List<Firewall> firewalls) {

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
}
