package dev.quorate.cluster.membership;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** A member that leaves or joins a cluster: how to find it in the member list, and its host if Quorate can reach that. */
public interface MemberIdentity {

    String name();

    /** The peer URLs at which the other members reach it. */
    List<String> peerUrls();

    /** Whether it can join as a learner, which has no vote until it has caught up. */
    boolean learns();

    /** Whether {@code member} is its entry in the member list. */
    boolean is(Member member);

    /** The member on its host; empty if only the cluster's endpoints are known. */
    Optional<Node> managed();

    /** Whether the cluster knows {@code member} by the peer URLs of this one. */
    default boolean hasUrlsOf(Member member) {
        return new HashSet<>(member.peerUrls()).equals(new HashSet<>(peerUrls()));
    }

    /** Its entry in the member list. */
    default Optional<Member> among(List<Member> members) {
        return members.stream().filter(this::is).findFirst();
    }

    /** {@code --initial-cluster} for this joining member: the current members, with this one under its own name. */
    default String initialCluster(List<Member> members) {
        List<String> entries = new ArrayList<>();
        for (Member member : members) {
            // etcd compares only the URLs, but takes entries of one name for one member.
            boolean usable = NodeSpec.isValidName(member.name())
                    && !member.sharesName(members)
                    && !member.name().equals(name());
            String known = usable ? member.name() : member.hexId();
            String name = is(member) ? name() : known;
            member.peerUrls().forEach(url -> entries.add(name + "=" + url));
        }
        return String.join(",", entries);
    }

    /** The variables with which etcd joins {@code members} as this member, each quoted for a shell. */
    default List<String> joinVariables(List<Member> members) {
        List<Member> sorted = members.stream()
                .sorted(Comparator.comparing(member -> is(member) ? name() : member.name()))
                .toList();
        return List.of(
                "ETCD_NAME=" + ShellCommand.quote(name()),
                "ETCD_INITIAL_CLUSTER=" + ShellCommand.quote(initialCluster(sorted)),
                "ETCD_INITIAL_ADVERTISE_PEER_URLS=" + ShellCommand.quote(String.join(",", peerUrls())),
                "ETCD_INITIAL_CLUSTER_STATE=existing");
    }
}
