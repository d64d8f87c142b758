package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;

/** The members that {@code cluster grow} is to add. */
record NewMembers(List<NodeSpec> members) {
    /** @param words each of the form {@code NAME=ADDRESS[,DNS-NAME...][@HOST]} */
    static NewMembers parse(List<String> words) {
        return new NewMembers(words.stream().map(NewMembers::member).toList());
    }

    private static NodeSpec member(String word) {
        NodeSpec given = NodeSpec.parse(word);
        List<String> parts = List.of(given.address().split("@", 2));
        List<String> names = List.of(parts.getFirst().split(",", -1));
        if (parts.contains("") || names.contains("")) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "\"" + word + "\" has an empty address, DNS name or host",
                    "use the form etcd4=10.0.0.4, optionally followed by ,DNS-NAME and by @SSH-HOST");
        }
        return given.withAddress(names.getFirst())
                .withNames(names.subList(1, names.size()))
                .withHost(parts.stream().skip(1).findFirst());
    }

    /** A member that the file already has keeps its settings, so that the command can be repeated. */
    KnownCluster addTo(KnownCluster cluster) {
        KnownCluster larger = cluster;
        for (NodeSpec member : members) {
            if (larger.spec().members().stream().noneMatch(present -> includes(present, member))) {
                requireFree(member, larger.spec());
                larger = larger.with(text -> text.withMember(member));
            }
        }
        return larger;
    }

    private static boolean includes(NodeSpec present, NodeSpec given) {
        return present.name().equals(given.name())
                && present.address().equals(given.address())
                && present.names().containsAll(given.names())
                && given.host().map(present.sshHost()::equals).orElse(true);
    }

    private static void requireFree(NodeSpec member, ClusterSpec cluster) {
        cluster.member(member.name()).ifPresent(other -> {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the name %s is already used for the member at %s".formatted(other.name(), other.address()),
                    "give each member its own name; to change an existing member, edit the cluster file");
        });
    }

    /** The members as {@code larger} describes them. */
    List<NodeSpec> in(KnownCluster larger) {
        return members.stream()
                .map(member -> larger.member(member.name()))
                .distinct()
                .toList();
    }

    /** Warns of members that would be the only ones without a DNS name. */
    List<String> warnings(ClusterSpec before) {
        if (before.members().stream().anyMatch(member -> member.dnsName().equals(member.name()))) {
            return List.of();
        }
        return members.stream()
                .filter(member ->
                        member.names().isEmpty() && before.member(member.name()).isEmpty())
                .map(member ->
                        "warning: the other members have DNS names such as %s, but %s has none; to add one, specify %2$s=%s,DNS-NAME"
                                .formatted(before.members().getFirst().dnsName(), member.name(), member.address()))
                .toList();
    }
}
