package dev.quorate.diagnosis.collect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.diagnosis.evidence.HostPeerProbe;
import dev.quorate.diagnosis.evidence.LocalPeerProbe;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.PeerNetwork;
import dev.quorate.diagnosis.evidence.StoredPeerUrls;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.MemberState;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Tries the peer URLs of a cluster: from the hosts of its members if they are known, else from this machine. */
final class PeerProbes {

    /** The probe itself gives up after five seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    private PeerProbes() {}

    /**
     * Tries every direction. Members that share this machine have no network between them.
     *
     * @param reached the members whose hosts answer; the others are known to be unreachable
     * @param members those whose peer URL is to be taken from the member list
     * @param unanswering the members whose client ports are tried too
     */
    static PeerNetwork between(
            List<NodeLayout> reached, List<MemberEvidence> members, Predicate<String> unanswering, Clock working)
            throws InterruptedException {
        List<NodeLayout> answering = reached.isEmpty()
                ? reached
                : reached.getFirst().runtime().site().probingPeers(reached);
        if (answering.size() < 2) {
            return PeerNetwork.NONE;
        }
        try (var closed = Pending.of(true, () -> closedClientUrls(answering, unanswering, working))) {
            PeerNetwork peers = attempts(answering, listedUrls(answering, members), working);
            return new PeerNetwork(peers.links(), closed.get());
        }
    }

    /** Peers connect to the URL in the member list, whatever the settings say. */
    private static Map<String, Endpoint> listedUrls(List<NodeLayout> layouts, List<MemberEvidence> members) {
        Map<String, Endpoint> urls = urls(layouts, MemberUrls::advertisePeers);
        members.forEach(member -> listedUrl(member).ifPresent(url -> urls.replace(member.name(), url)));
        return urls;
    }

    /** {@link StoredPeerUrls} compares the address of a member that does not serve, but it cannot compare a name. */
    static Optional<Endpoint> listedUrl(MemberEvidence member) {
        Optional<List<String>> live = member.state()
                .filter(MemberState::healthy)
                .map(found -> found.member().peerUrls());
        return live.or(() -> member.data().map(StoredPeerUrls::in))
                .filter(listed -> listed.size() == 1)
                .map(listed -> new Endpoint(listed.getFirst()))
                .filter(url -> url.fault().isEmpty() && url.socket().isEmpty() && (live.isPresent() || url.hasName()));
    }

    /** A firewall may admit only the clients, so a port counts as closed only if this machine does not reach it either. */
    private static Map<String, Endpoint> closedClientUrls(
            List<NodeLayout> answering, Predicate<String> unanswering, Clock working) throws InterruptedException {
        Map<String, Endpoint> urls = urls(answering, MemberUrls::advertiseClients);
        urls.keySet().removeIf(unanswering.negate());
        if (!urls.isEmpty()) {
            urls.keySet().removeIf(Predicate.not(attempts(answering, urls, working)::isClosed));
        }
        List<String> names = List.copyOf(urls.keySet());
        List<Boolean> closed = ParallelWork.onHosts(List.copyOf(urls.values()), PeerProbes::isClosedFromHere);
        urls.keySet().removeIf(name -> !closed.get(names.indexOf(name)));
        return urls;
    }

    /** A name that this machine cannot resolve says nothing about the port. */
    private static boolean isClosedFromHere(Endpoint url) {
        return !new InetSocketAddress(url.host(), url.port()).isUnresolved()
                && PortState.of(url.host(), url.port(), CONNECT_TIMEOUT) != PortState.OPEN;
    }

    static Map<String, Endpoint> urls(List<NodeLayout> members, BiFunction<MemberUrls, NodeSpec, String> url) {
        Map<String, Endpoint> urls = new LinkedHashMap<>();
        for (NodeLayout layout : members) {
            urls.put(layout.member().name(), new Endpoint(url.apply(new MemberUrls(layout.spec()), layout.member())));
        }
        urls.values().removeIf(each -> each.fault().isPresent());
        return urls;
    }

    private static PeerNetwork attempts(List<NodeLayout> answering, Map<String, Endpoint> urls, Clock working)
            throws InterruptedException {
        List<PeerLink> links = new ArrayList<>();
        HostAnswers.await(answering, working, TIMEOUT, layout -> HostPeerProbe.from(layout.name(), layout.host(), urls))
                .forEach((from, answer) ->
                        links.addAll(answer.value().orElseGet(() -> unknown(from, urls, answer.problem()))));
        return new PeerNetwork(links);
    }

    private static List<PeerLink> unknown(String from, Map<String, Endpoint> urls, String reason) {
        return urls.entrySet().stream()
                .map(peer -> new PeerLink(from, peer.getKey(), peer.getValue(), PeerLink.Result.UNKNOWN, reason))
                .toList();
    }

    static PeerNetwork fromHere(AssessedCluster assessed, EndpointAnswers endpoints) throws InterruptedException {
        boolean refused =
                endpoints.together().flatMap(result -> result.refusal()).isPresent();
        if (assessed.client().isEmpty()
                || refused
                || assessed.settings().route().isPresent()) {
            return PeerNetwork.NONE;
        }
        var probe = new LocalPeerProbe(
                assessed.client().get(), assessed.settings().timeouts().command());
        return new PeerNetwork(probe.links(endpoints.state()));
    }
}
