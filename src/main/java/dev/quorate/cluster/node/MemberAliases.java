package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * Gives an alias to each member whose name does not identify it, because steps and evidence find members by name. The alias is the name that
 * the cluster file has for its peer URL. Without that, a member that shares its name is called by its ID.
 */
public record MemberAliases(Optional<ClusterSpec> cluster) {

    public ProbeResult addTo(ProbeResult result) {
        return result instanceof ClusterState state && !state.behindProxy()
                ? state.withMembers(each ->
                        each.withAlias(originalOf(each).orElseGet(() -> of(each.member(), state.listed()))))
                : result;
    }

    /** The member that answers on the host of the peer URL of {@code state}, if a copy of its data has announced itself in that entry. */
    private Optional<String> originalOf(MemberState state) {
        Member entry = state.member();
        Optional<NodeSpec> copy = cluster.flatMap(spec -> spec.member(entry.name()));
        Optional<Endpoint> answered = state.status().flatMap(_ -> state.endpoint());
        return byPeerUrl(entry)
                .filter(original -> copy.isPresent() && !copy.get().equals(original))
                .filter(original -> answered.filter(at ->
                                original.isAt(at.host()) && !entry.clientUrls().contains(at.text()))
                        .isPresent())
                .map(NodeSpec::name);
    }

    private Optional<NodeSpec> byPeerUrl(Member entry) {
        return cluster.stream()
                .flatMap(spec -> spec.members().stream()
                        .filter(member -> entry.peerUrls().contains(new MemberUrls(spec).advertisePeers(member))))
                .findFirst();
    }

    /**
     * Whether {@code entry} has a name that is shared, empty, or impossible in a cluster file, and that it has announced itself. A member
     * that starts with a copy of another's data announces its own name and client URLs under that member's ID.
     */
    public static boolean isNeeded(Member entry, List<Member> listed) {
        return isUnclear(entry, listed) && listed.stream().noneMatch(entry::isAnnouncedLike);
    }

    /** For the steps of a plan: an entry whose own name is unusable gets that of the cluster file. */
    ClusterState rename(ClusterState state) {
        return state.withMembers(each -> {
            String alias = isNeeded(each.member(), state.listed()) ? of(each.member(), state.listed()) : "";
            return cluster.flatMap(spec -> spec.member(alias)).isPresent() ? each.named(alias) : each;
        });
    }

    private static boolean isUnclear(Member entry, List<Member> listed) {
        return entry.joined() && (entry.sharesName(listed) || !NodeSpec.isValidName(entry.name()));
    }

    private String of(Member entry, List<Member> listed) {
        if (!isUnclear(entry, listed)) {
            return "";
        }
        return byPeerUrl(entry)
                .map(NodeSpec::name)
                .or(() -> onItsHost(entry))
                .orElse(entry.sharesName(listed) && isNeeded(entry, listed) ? entry.hexId() : "");
    }

    /** The member list can have an address where the settings have a DNS name. */
    private Optional<String> onItsHost(Member entry) {
        List<NodeSpec> there = cluster.stream()
                .flatMap(spec -> spec.members().stream())
                .filter(member -> entry.peerHosts().stream().anyMatch(member::isAt))
                .toList();
        return there.size() == 1 ? Optional.of(there.getFirst().name()) : Optional.empty();
    }
}
