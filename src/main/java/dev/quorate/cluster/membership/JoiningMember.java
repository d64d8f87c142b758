package dev.quorate.cluster.membership;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.node.Node;
import dev.quorate.model.nodeconfig.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A member that joins a running cluster. The cluster knows it by its name, or by its peer URLs before it has started. */
public record JoiningMember(Node node) implements MemberIdentity {

    static final EtcdVersion FIRST_WITH_LEARNERS = new EtcdVersion(3, 4, 0);

    @Override
    public String name() {
        return node.name();
    }

    /**
     * The peer URLs at which the other members will reach it: those in {@code initial-cluster}, or else the advertised ones.
     */
    @Override
    public List<String> peerUrls() {
        List<String> entered = entered();
        List<String> urls = entered.isEmpty() ? advertised() : entered;
        if (urls.isEmpty()) {
            throw new IllegalStateException(name() + " advertises no peer URL");
        }
        return urls;
    }

    /**
     * Its URLs in {@code initial-cluster}, from which etcd creates the membership. They may have addresses where the
     * advertised URLs have names.
     */
    private List<String> entered() {
        String own = name() + "=";
        return node.settings().list(Setting.INITIAL_CLUSTER).stream()
                .filter(entry -> entry.startsWith(own))
                .map(entry -> entry.substring(own.length()))
                .toList();
    }

    private List<String> advertised() {
        return node.settings().list(Setting.INITIAL_ADVERTISE_PEER_URLS);
    }

    @Override
    public boolean learns() {
        return node.version().atLeast(FIRST_WITH_LEARNERS);
    }

    @Override
    public Optional<Node> managed() {
        return Optional.of(node);
    }

    /** The name that {@code initial-cluster} has for the peer URL of {@code entry}. */
    public Optional<String> intendedName(Member entry) {
        return node.settings().list(Setting.INITIAL_CLUSTER).stream()
                .map(each -> each.split("=", 2))
                .filter(parts -> parts.length == 2 && entry.peerUrls().contains(parts[1]))
                .map(parts -> parts[0])
                .findFirst();
    }

    /** A member that has started at this one's address under another name. */
    public Optional<Member> otherAtItsAddress(List<Member> members) {
        return members.stream()
                .filter(other -> other.started() && !is(other) && isWhere(other))
                .findFirst();
    }

    @Override
    public boolean is(Member member) {
        return member.started() ? node.isCalled(member.name()) : hasUrlsOf(member);
    }

    @Override
    public boolean hasUrlsOf(Member member) {
        Set<String> known = new HashSet<>(member.peerUrls());
        return known.equals(new HashSet<>(peerUrls())) || known.equals(new HashSet<>(advertised()));
    }

    /**
     * Whether the peer URLs of {@code member} all lead to this member: each is one that it advertises, listens on or has in
     * {@code initial-cluster}, from which etcd creates the membership.
     */
    public boolean isWhere(Member member) {
        Set<String> places = new HashSet<>(advertised());
        places.addAll(entered());
        places.addAll(node.settings().list(Setting.LISTEN_PEER_URLS));
        return !member.peerUrls().isEmpty() && places.containsAll(member.peerUrls());
    }
}
