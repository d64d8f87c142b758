package dev.quorate.change.identity;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.HostAddresses;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the machine that SSH has reached is that of a member. A {@code host} setting or an SSH alias can outlive a move, and
 * then leads to a retired machine or to that of another member.
 *
 * <p>A machine that has the member's address is its host. The lack of that address proves nothing: the member may be behind NAT or in
 * a container, or have a name as its address. So only a contradiction counts, and an empty machine that could run the member has none.
 *
 * @param data is read only if the addresses leave a doubt
 */
record HostIdentity(NodeLayout layout, HostAddresses addresses, Data data) {

    /** The data directory on the machine. */
    @FunctionalInterface
    interface Data {

        /** The member that has written it, according to its own member list; empty if that cannot be read. */
        Optional<Member> writer() throws InterruptedException;
    }

    /** During a move, the alias may already lead to the machine that the member is to have. */
    boolean isProven() {
        return Stream.concat(Stream.of(layout.member()), layout.spec().member(layout.name()).stream())
                .anyMatch(member -> addresses.has(member.address()));
    }

    /** A machine that has lost its address is still recognised by the member's data. */
    Optional<String> contradictionOfAddresses() throws InterruptedException {
        Optional<String> found =
                isProven() ? Optional.empty() : otherMembersAddress().or(this::missingAddress);
        return found.isPresent()
                        && data.writer()
                                .filter(writer -> isAt(writer, layout.node()))
                                .isEmpty()
                ? found
                : Optional.empty();
    }

    private Optional<String> otherMembersAddress() {
        return layout.spec().members().stream()
                .filter(other -> addresses.has(other.address()))
                .findFirst()
                .map(other -> "has the address of %s (%s)".formatted(other.name(), other.address()));
    }

    private Optional<String> missingAddress() {
        if (layout.runtime().isolation().isIsolated()) {
            return Optional.empty();
        }
        return layout.node().listenAddresses().stream()
                .map(URI::getHost)
                .filter(addresses::cannotBind)
                .findFirst()
                .map(address -> "does not have the address " + address);
    }

    /** The data of an etcd that is no member, such as the one that a package starts, says nothing. */
    Optional<String> contradictionOfData() throws InterruptedException {
        return data.writer()
                .filter(writer -> layout.spec().member(writer.name()).isPresent())
                .filter(writer -> Stream.concat(Stream.of(layout.node()), layout.former().stream())
                        .noneMatch(node -> isAt(writer, node)))
                .map(writer ->
                        "has the data of %s at %s".formatted(writer.name(), String.join(",", writer.peerUrls())));
    }

    private static boolean isAt(Member writer, Node node) {
        return isAt(writer.peerUrls(), node);
    }

    static boolean isAt(List<String> peerUrls, Node node) {
        return !Collections.disjoint(hosts(peerUrls), hosts(new JoiningMember(node).peerUrls()));
    }

    private static List<String> hosts(List<String> urls) {
        return urls.stream()
                .map(url -> new Endpoint(url).uri().map(URI::getHost).orElse(url))
                .toList();
    }
}
