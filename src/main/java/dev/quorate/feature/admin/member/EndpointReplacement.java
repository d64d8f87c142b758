package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.etcd.PeerUrls;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.replacement.ReplaceUnmanagedMember;
import dev.quorate.change.runner.ApiOperationRunner;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.records.Replacement;
import dev.quorate.feature.SharedServices;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.Values;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.session.ConnectionFlags;
import dev.quorate.session.NamedMembers;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.PeerTraffic;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs {@code member replace} for a cluster that has no cluster file. */
record EndpointReplacement(SharedServices shared, SnapshotTaker snapshots) {

    /** Whether the command is about such a cluster. The file in use counts if the session has an endpoint of one of its members. */
    boolean isMeant(Values values) {
        var choice = shared.clusterChoice();
        return choice.meansEndpoints(values)
                && (choice.fileInUse().isEmpty()
                        || !isConnectedTo(choice.current().spec()));
    }

    private boolean isConnectedTo(ClusterSpec spec) {
        return shared.sessions().current().etcd().endpoints().stream()
                .filter(endpoint ->
                        endpoint.fault().isEmpty() && endpoint.socket().isEmpty())
                .anyMatch(endpoint ->
                        endpoint.port() == spec.configuration().ports().client()
                                && spec.members().stream().anyMatch(member -> member.isAt(endpoint.host())));
    }

    /** @param host the member's new address; empty if it keeps its peer URLs */
    void run(Invocation invocation, String word, Optional<String> host) throws Exception {
        if (invocation.get(MemberChanges.PARK)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--park moves data on a host, but this cluster has no cluster file",
                    "run the command without --park; it will show when to move the data aside");
        }
        ClusterState state = clusterOf(word);
        Replacement replacement = replacement(word, host, state);
        ApiOperationRunner runner = shared.apiOperations();
        var operation = new ReplaceUnmanagedMember(
                replacement,
                replacement.file(shared.stateDirectory(), state.clusterId()),
                shared.sessions()
                        .current()
                        .cluster()
                        .map(shared.stateDirectory()::cluster)
                        .orElse(shared.stateDirectory().seen(state.clusterId())),
                ConnectionFlags.of(shared.sessions()),
                runner.tools(),
                snapshots);
        runner.run(invocation, operation, shared.connections().settings().withEndpoints(voters(state)));
        if (!invocation.dryRun()) {
            invocation.note("%s has rejoined the cluster as a voting member.".formatted(replacement.name()));
        }
    }

    private static List<Endpoint> voters(ClusterState state) {
        return state.members().stream()
                .filter(member -> member.votes() && member.status().isPresent())
                .flatMap(member -> member.endpoint().stream())
                .toList();
    }

    /** After "cluster ID mismatch", the member's endpoint answers for a cluster of its own. The other cluster is the one to change. */
    private ClusterState clusterOf(String word) throws InterruptedException {
        EtcdSettings settings = shared.connections().settings();
        ClusterState first = probe(settings);
        if (first.foreign().isEmpty()) {
            return first;
        }
        ClusterState second = probe(settings.withEndpoints(first.foreign()));
        List<ClusterState> candidates = Stream.of(first, second)
                .filter(state -> isAbsentFrom(state, word))
                .toList();
        if (candidates.size() != 1) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    first.split().orElseThrow(),
                    Hint.diagnose("run 'recover'")
                            .plus(", then ", "connect only to the cluster that %s must join".formatted(word)));
        }
        return candidates.getFirst();
    }

    /** Whether the cluster expects the member, and the member does not answer for it. */
    private boolean isAbsentFrom(ClusterState state, String word) {
        Optional<Member> listed = NamedMembers.find(word, state.listed());
        return listed.isEmpty()
                ? recorded(word, state).isPresent()
                : state.members().stream()
                        .anyMatch(member -> member.member().equals(listed.get())
                                && member.status().isEmpty());
    }

    private ClusterState probe(EtcdSettings settings) throws InterruptedException {
        try (EtcdClient client = shared.clients().connect(settings)) {
            ClusterState state = ClusterProbe.require(client, settings.timeouts());
            if (state.behindProxy() || voters(state).isEmpty()) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        state.behindProxy()
                                ? "the endpoints are gRPC proxies, which do not list the members"
                                : "no voting member responded",
                        "connect to the client URLs of the members");
            }
            return (ClusterState)
                    PeerTraffic.addTo(state, client, settings.timeouts().dial());
        }
    }

    private Optional<Replacement> recorded(String name, ClusterState state) {
        return Replacement.of(shared.stateDirectory(), state.clusterId()).stream()
                .filter(record -> record.name().equals(name))
                .findFirst();
    }

    private Replacement replacement(String word, Optional<String> host, ClusterState state) {
        Optional<Replacement> open = recorded(word, state).filter(record -> continues(record, state));
        if (open.isPresent()) {
            List<String> urls = open.get().peerUrls();
            if (!moved(urls, host).equals(urls)) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "%s is already being replaced at %s".formatted(word, String.join(",", urls)),
                        "run the command without --host to complete that replacement");
            }
            return open.get();
        }
        Member member =
                NamedMembers.find(word, state.listed()).orElseThrow(() -> NamedMembers.unknown(word, state.listed()));
        if (!member.started()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "member %s has never started, so it has no name and no data to replace".formatted(member.hexId()),
                    Hint.diagnose("run 'recover', which shows how to start or remove the member"));
        }
        if (state.listed().stream()
                        .filter(other -> other.name().equals(member.name()))
                        .count()
                > 1) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "several members have the name " + Quoting.of(member.name()),
                    "remove the failed member by its ID with 'member remove', then add it again with a unique name");
        }
        PeerUrls urls = PeerUrls.of(moved(member.peerUrls(), host));
        VoteGuard.refuseTaken(urls, state, member.id());
        return new Replacement(member.name(), member.id(), urls.list());
    }

    /** A successor that has voted and is down now needs a replacement of its own. One that works must not be removed again. */
    private static boolean continues(Replacement record, ClusterState state) {
        MemberIdentity successor = record.successor(state);
        return record.isUnderWay(state)
                || (record.former().among(state.listed()).isEmpty()
                        && state.members().stream()
                                .anyMatch(member ->
                                        successor.is(member.member()) && (member.healthy() || state.hides(member))));
    }

    private static List<String> moved(List<String> urls, Optional<String> host) {
        if (host.isEmpty()) {
            return urls;
        }
        String address = host.get().contains(":") && !host.get().startsWith("[") ? "[" + host.get() + "]" : host.get();
        List<String> moved = urls.stream()
                .map(url -> url.substring(0, url.indexOf("://") + 3) + address + url.substring(url.lastIndexOf(':')))
                .distinct()
                .toList();
        moved.stream().flatMap(url -> PeerUrls.flaw(url).stream()).findFirst().ifPresent(flaw -> {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "--host %s does not give a valid peer URL: %s".formatted(Quoting.of(host.get()), flaw),
                    "specify a host name or an IP address, without a scheme or a port");
        });
        return moved;
    }
}
