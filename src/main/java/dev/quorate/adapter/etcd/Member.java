package dev.quorate.adapter.etcd;

import java.util.List;
import java.util.Optional;

/**
 * A member as the cluster's member list describes it.
 *
 * @param id unsigned
 * @param name empty until the member has started for the first time
 */
public record Member(long id, String name, List<String> peerUrls, List<String> clientUrls, boolean learner) {
    public Member {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    public boolean started() {
        return !name.isEmpty();
    }

    /** Whether it has ever joined. etcd accepts an empty name, and such a member has only its client URLs to show for it. */
    public boolean joined() {
        return started() || !clientUrls.isEmpty();
    }

    /** The hosts of its valid peer URLs. etcd also lists URLs at which nothing can listen. */
    public List<String> peerHosts() {
        return peerUrls.stream()
                .map(Endpoint::new)
                .filter(url -> url.fault().isEmpty())
                .map(Endpoint::host)
                .toList();
    }

    /** Why no peer can connect to it; empty if one of its peer URLs is valid. */
    public Optional<String> peerUrlFault() {
        return peerHosts().isEmpty()
                ? peerUrls.stream().findFirst().flatMap(url -> new Endpoint(url).fault())
                : Optional.empty();
    }

    /** Whether another one of {@code members} has its name. etcd tells members apart only by their IDs and peer URLs. */
    public boolean sharesName(List<Member> members) {
        return started()
                && members.stream()
                        .anyMatch(
                                other -> other.id != id && other.name.equals(name) && !other.peerUrls.equals(peerUrls));
    }

    /** Whether {@code other} has its name and its client URLs, as if one process had announced itself under both IDs. */
    public boolean isAnnouncedLike(Member other) {
        return other.id != id && other.name.equals(name) && other.clientUrls.equals(clientUrls);
    }

    public Member withName(String other) {
        return new Member(id, other, peerUrls, clientUrls, learner);
    }

    /** Describes its client URL if that is a wildcard address, which is valid only for listening. */
    public Optional<String> wildcardClientUrl() {
        return clientUrls.stream()
                .filter(url -> url.matches("(?i)https?://(0\\.0\\.0\\.0|\\[[0:]+])(:\\d+)?/?"))
                .findFirst()
                .map(url -> "the member advertises " + url
                        + ", so clients that use the member list connect to their own machine");
    }

    /** The id as etcd prints it: hexadecimal, not padded. */
    public String hexId() {
        return Long.toHexString(id);
    }

    /**
     * Whether these are the lists of two clusters of one member, with the same ID. etcd derives the IDs from the settings, so every data
     * directory that is created or restored with the defaults gets the same ones.
     */
    public static boolean areTwins(List<Member> one, List<Member> other) {
        return one.size() == 1
                && other.size() == 1
                && one.getFirst().id() != 0
                && one.getFirst().id() == other.getFirst().id()
                && !one.equals(other);
    }
}
