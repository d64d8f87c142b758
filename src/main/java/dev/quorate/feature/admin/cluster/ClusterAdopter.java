package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.x509.PemFiles;
import dev.quorate.adoption.Adopter;
import dev.quorate.adoption.Adoption;
import dev.quorate.adoption.HostAdopter;
import dev.quorate.adoption.ListedMembers;
import dev.quorate.adoption.NameLookup;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Values;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.SshSpec;
import dev.quorate.session.Connections;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Adopts the cluster the session is connected to, or the one on the hosts that the line names. */
record ClusterAdopter(Connections connections, ClusterHosts hosts) {

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    Adoption adopt(Values values) throws InterruptedException {
        SshSpec ssh = ClusterFlags.ssh(values);
        SshSpec once = values.get(AdoptCommands.ACCEPT_NEW) ? ssh.acceptingNew() : ssh;
        String name = values.get(AdoptCommands.NAME).orElse("etcd");
        List<String> addresses = values.get(AdoptCommands.ADDRESSES);
        if (!addresses.isEmpty()) {
            try (ClusterHosts.Hosts open = hosts.open(
                    ClusterSpec.of(name, HostAdopter.unnamed(addresses)).withSsh(once))) {
                return new HostAdopter(open::of, values.get(AdoptCommands.UNIT), ssh).adopt(name, addresses);
            }
        }
        ClusterState state = state();

        var listed = listed(state);
        List<NodeSpec> nodes = nodes(state, listed.usable(), values);
        try (ClusterHosts.Hosts open = hosts.open(ClusterSpec.of(name, nodes).withSsh(once))) {
            Adoption adoption = new Adopter(open::of)
                    .adopt(
                            nodes,
                            down(state, listed.usable()),
                            new Adopter.Request(name, version(state), values.get(AdoptCommands.UNIT), ssh))
                    .comparedWith(listed);
            return connections
                    .settings()
                    .tls()
                    .certificate()
                    .map(file -> adoption.withClient(PemFiles.certificates(file).getFirst()))
                    .orElse(adoption);
        }
    }

    /** A member that answers has joined, even if an outdated list has no name for it. */
    private static ListedMembers listed(ClusterState state) {
        return new ListedMembers(
                state.members().stream()
                        .map(each -> each.status().isPresent() && !each.member().joined()
                                ? each.member().withName(each.name())
                                : each.member())
                        .toList(),
                List.of());
    }

    /** None if no member answers, because at least one host must be read. */
    private static Set<String> down(ClusterState state, List<Member> members) {
        Set<String> names = members.stream()
                .filter(member -> stateOf(member, state).status().isEmpty())
                .map(Member::name)
                .collect(Collectors.toSet());
        return names.size() < members.size() ? names : Set.of();
    }

    private static MemberState stateOf(Member member, ClusterState state) {
        return state.members().stream()
                .filter(each -> each.member().id() == member.id())
                .findFirst()
                .orElseThrow();
    }

    private List<NodeSpec> nodes(ClusterState state, List<Member> members, Values values) {
        if (members.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "no member has a URL that contains a host",
                    "specify the hosts with --hosts");
        }
        LoopbackRule rule = LoopbackRule.of(connections.settings().endpoints());
        List<NodeSpec> nodes = Adopter.nodes(members, ways(reached(state, members, rule), values));
        for (NodeSpec node : nodes) {
            if (node.host().isEmpty() && !rule.allows(node.address())) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s is listed at %s, which is valid only on its own host"
                                .formatted(node.name(), node.address()),
                        "specify its host with --host %s=HOST".formatted(node.name()));
            }
        }
        return nodes;
    }

    private ClusterState state() throws InterruptedException {
        ProbeResult probed = ClusterProbe.probe(connections.client(), PROBE_TIMEOUT);
        if (probed instanceof ClusterState state) {
            return state;
        }
        throw OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "cannot list the members because no endpoint responded" + why((ProbeResult.Nothing) probed),
                "connect to the cluster first: connect ENDPOINTS --cacert ... --cert ... --key ...; if the"
                        + " cluster is down, specify its hosts with --hosts");
    }

    private static String why(ProbeResult.Nothing nothing) {
        return nothing.replies().stream()
                .flatMap(reply -> reply.failure().stream())
                .map(failure -> ": " + failure.what())
                .findFirst()
                .orElse("");
    }

    /** The oldest version among the members that answer. */
    private static EtcdVersion version(ClusterState state) {
        return state.versions().keySet().stream()
                .findFirst()
                .orElseThrow(
                        () -> OperatorException.of(ExitCode.BAD_CONNECTION, "no member reported its etcd version"));
    }

    /** The hosts of members whose listed addresses cannot be used on this machine, by the endpoints at which they answered. */
    private static Map<String, String> reached(ClusterState state, List<Member> members, LoopbackRule rule) {
        Map<String, String> ways = new LinkedHashMap<>();
        for (Member member : members) {
            boolean known = Adopter.nodes(List.of(member), Map.of()).stream()
                    .allMatch(node -> rule.allows(node.address()) && NameLookup.resolvesHere(node.address()));
            if (!known) {
                stateOf(member, state)
                        .endpoint()
                        .filter(rule::allows)
                        .ifPresent(endpoint -> ways.put(member.name(), endpoint.host()));
            }
        }
        return ways;
    }

    private static Map<String, String> ways(Map<String, String> reached, Values values) {
        Map<String, String> ways = new LinkedHashMap<>(reached);
        for (String word : values.get(AdoptCommands.HOSTS)) {
            int equals = word.indexOf('=');
            if (equals <= 0 || equals == word.length() - 1) {
                throw OperatorException.of(
                        ExitCode.BAD_ARGUMENTS,
                        "\"" + word + "\" does not specify a member and its host",
                        "use the form MEMBER=HOST, such as etcd1=203.0.113.1");
            }
            ways.put(word.substring(0, equals), word.substring(equals + 1));
        }
        return ways;
    }
}
