package dev.quorate.diagnosis.evidence;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.diagnosis.evidence.PeerLink.Result;
import dev.quorate.diagnosis.result.Observation;
import dev.quorate.diagnosis.result.Observation.Subject;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The attempts to connect to the peer URLs of the members.
 *
 * @param closedClientUrls by member: those that the network keeps both this machine and all other hosts from reaching
 */
public record PeerNetwork(List<PeerLink> links, Map<String, Endpoint> closedClientUrls) {

    public static final PeerNetwork NONE = new PeerNetwork(List.of());

    public PeerNetwork {
        links = List.copyOf(links);
    }

    public PeerNetwork(List<PeerLink> links) {
        this(links, Map.of());
    }

    /** Whether there was an attempt from elsewhere to connect to {@code member}, and the network has stopped each one. */
    public boolean isClosed(String member) {
        List<PeerLink> attempts = links.stream()
                .filter(link -> link.to().equals(member) && !link.from().equals(member))
                .toList();
        return !attempts.isEmpty() && blocked(List.of(member)).containsAll(attempts);
    }

    /** A member does not need to resolve its own name once it has data. */
    public List<PeerLink> unresolved() {
        return links.stream()
                .filter(link ->
                        link.result() == Result.NAME_UNRESOLVED && !link.from().equals(link.to()))
                .toList();
    }

    /**
     * The attempts that the network has stopped. A refusal counts only if the port is known to be open.
     *
     * @param answering the members that were known to be running before the attempts
     */
    public List<PeerLink> blocked(List<String> answering) {
        return links.stream()
                .filter(link -> !link.from().equals(link.to()))
                .filter(link -> link.result() == Result.UNREACHABLE
                        || (link.result() == Result.REFUSED && answering.contains(link.to()) && listens(link.to())))
                .toList();
    }

    /** The attempts by a name that does not lead to its member's host. An address can be forwarded, so it must fail, or be another member's. */
    public List<PeerLink> misdirected(List<String> running) {
        return links.stream()
                .filter(link ->
                        !link.from().equals(link.to()) && !link.addresses().isEmpty())
                .filter(link -> !addressesOf(link.to()).isEmpty()
                        && Collections.disjoint(link.addresses(), addressesOf(link.to())))
                .filter(link -> (link.failed() && running.contains(link.to()))
                        || links.stream()
                                .anyMatch(other -> addressesOf(other.from()).containsAll(link.addresses())))
                .toList();
    }

    private List<String> addressesOf(String member) {
        return links.stream()
                .filter(link -> link.from().equals(member) && link.to().equals(member))
                .flatMap(link -> link.addresses().stream())
                .toList();
    }

    private boolean listens(String member) {
        return links.stream()
                .anyMatch(link ->
                        link.from().equals(member) && link.to().equals(member) && link.result() == Result.CONNECTED);
    }

    /** For each host that made attempts: whether it reaches all other members. */
    public List<Observation> observations(List<String> answering) {
        return links.stream()
                .filter(PeerLink::fromMember)
                .map(PeerLink::from)
                .distinct()
                .map(member -> observation(member, answering))
                .toList();
    }

    private Observation observation(String member, List<String> answering) {
        for (PeerLink link : links) {
            if (link.from().equals(member)
                    && (link.result() == Result.UNKNOWN || link.result() == Result.SOCKETS_UNKNOWN)) {
                return Observation.unknown(Subject.PEER_CONNECTIONS, member, link.detail());
            }
        }
        boolean failed = unresolved().stream().anyMatch(link -> link.from().equals(member))
                || blocked(answering).stream().anyMatch(link -> link.from().equals(member));
        return Observation.of(Subject.PEER_CONNECTIONS, member, !failed);
    }
}
