package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.diagnosis.evidence.PeerLink.Result;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.Reply;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tries the peer URLs from this machine, for a cluster whose hosts are not known. It does so only if a member has no leader. */
public record LocalPeerProbe(EtcdClient client, Duration timeout) {

    private static final int CLIENT_PORT = 2379;
    private static final int PEER_PORT = 2380;

    /** @param state empty if no endpoint returned the member list */
    public List<PeerLink> links(Optional<ClusterState> state) throws InterruptedException {
        Map<Endpoint, String> members = state.isPresent() ? withoutLeader(state.get()) : listedAtPeerPort();
        LoopbackRule rule = LoopbackRule.of(client.endpoints());
        members.keySet().removeIf(url -> url.fault().isPresent() || url.socket().isPresent() || !rule.allows(url));
        return EndpointQuery.ask(List.copyOf(members.keySet()), timeout, this::attempt).stream()
                .map(reply -> new PeerLink(
                        "",
                        members.getOrDefault(reply.endpoint(), ""),
                        reply.endpoint(),
                        reply.value().orElse(Result.UNKNOWN),
                        ""))
                .toList();
    }

    private static Map<Endpoint, String> withoutLeader(ClusterState state) {
        Map<Endpoint, String> members = new LinkedHashMap<>();
        for (MemberState each : state.members()) {
            Member member = each.member();
            if (each.role() == Role.LEADERLESS) {
                member.peerUrls().forEach(url -> members.put(new Endpoint(url), each.name()));
            }
        }
        return members;
    }

    /**
     * Some releases accept connections after a start, but answer no client until there is a quorum. Their peer port has the member
     * list at once. That port is known only if the member uses etcd's default ports.
     */
    private Map<Endpoint, String> listedAtPeerPort() throws InterruptedException {
        List<Endpoint> standard = client.endpoints().stream()
                .filter(endpoint ->
                        endpoint.fault().isEmpty() && endpoint.socket().isEmpty())
                .filter(endpoint -> endpoint.port() == CLIENT_PORT)
                .toList();
        Map<Endpoint, String> members = new LinkedHashMap<>();
        for (Reply<Map<Endpoint, String>> reply : EndpointQuery.ask(standard, timeout, this::listedAt)) {
            reply.value().ifPresent(members::putAll);
        }
        return members;
    }

    private Map<Endpoint, String> listedAt(Endpoint endpoint) {
        return client.listens(endpoint)
                ? client.page(peerPortOf(endpoint), "/members")
                        .map(LocalPeerProbe::parse)
                        .orElse(Map.of())
                : Map.of();
    }

    private static Endpoint peerPortOf(Endpoint endpoint) {
        String scheme = endpoint.scheme().map(name -> name + "://").orElse("");
        return new Endpoint(scheme + endpoint.authority().replaceFirst(":\\d+$", ":" + PEER_PORT));
    }

    /** The name of each member by its peer URLs. */
    public static Map<Endpoint, String> parse(String page) {
        Map<Endpoint, String> members = new LinkedHashMap<>();
        List<PlainValue> lists = JsonReader.values(
                page,
                fault -> OperatorException.of(ExitCode.ERROR, "the member list is not JSON: " + fault.description()));
        for (PlainValue member :
                lists.stream().flatMap(list -> list.items().stream()).toList()) {
            member.get("peerURLs").texts().forEach(url -> members.put(new Endpoint(url), member.text("name")));
        }
        return members;
    }

    private Result attempt(Endpoint url) {
        try {
            InetAddress _ = InetAddress.getByName(url.host());
        } catch (UnknownHostException _) {
            return Result.NAME_UNRESOLVED;
        }
        return client.listens(url) ? Result.CONNECTED : Result.UNREACHABLE;
    }
}
