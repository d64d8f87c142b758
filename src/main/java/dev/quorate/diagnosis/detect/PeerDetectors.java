package dev.quorate.diagnosis.detect;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackRule;
import dev.quorate.cluster.advice.Action;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.diagnosis.evidence.ClusterEvidence;
import dev.quorate.diagnosis.evidence.MemberCondition;
import dev.quorate.diagnosis.evidence.MemberEvidence;
import dev.quorate.diagnosis.evidence.PeerLink;
import dev.quorate.diagnosis.evidence.RosterRow;
import dev.quorate.diagnosis.repair.Repair;
import dev.quorate.diagnosis.result.Cause;
import dev.quorate.diagnosis.result.ClusterCondition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Detectors for members that cannot connect to each other. A cluster can go on serving with such a fault, because open connections
 * survive and one direction is enough for most messages. Other repairs fail with it, so these steps come before them.
 * Stalled connections are found with {@code ss}, and are not looked for on container networks.
 */
final class PeerDetectors {

    private PeerDetectors() {}

    static Optional<Problem> unresolvedNames(ClusterEvidence evidence) {
        List<PeerLink> links = only(evidence.site().peers().unresolved(), PeerLink::fromMember);
        List<String> hosts = distinct(links, PeerLink::from);
        List<Cause> causes = new ArrayList<>();
        for (String host : hosts) {
            String names = text(
                    only(links, link -> link.from().equals(host)),
                    link -> link.url().host());
            causes.add(
                    Cause.fact(Cause.Kind.NAME_UNRESOLVED, host, "its host cannot resolve these peer names: " + names));
        }
        if (links.stream()
                .anyMatch(link -> !evidence.settings()
                        .peerUrls()
                        .getOrDefault(link.to(), link.url())
                        .host()
                        .equals(link.url().host()))) {
            causes.add(
                    Cause.fact(
                            Cause.Kind.NAME_UNRESOLVED,
                            "etcd uses the names in its member list, not those in its settings; once there is a quorum, 'member update' can change them"));
        }
        return Problem.ifAny(
                ClusterCondition.PEER_UNREACHABLE,
                causes,
                Repair.of(
                        Action.REPAIR_NAMES,
                        hosts,
                        text(links, link -> link.url().host())));
    }

    static Optional<Problem> misdirectedNames(ClusterEvidence evidence) {
        List<PeerLink> links = evidence.site().peers().misdirected(evidence.running());
        return Problem.ifAny(
                ClusterCondition.PEER_UNREACHABLE,
                links.stream()
                        .map(link -> Cause.fact(
                                Cause.Kind.PEER_UNREACHABLE,
                                link.from(),
                                "its host resolves the peer name %s to %s, which is not an address of the host of %s"
                                        .formatted(link.url().host(), String.join(", ", link.addresses()), link.to())))
                        .toList(),
                Repair.of(
                        Action.REMOVE_OBSTACLE,
                        distinct(links, PeerLink::from),
                        "correct " + text(links, link -> link.url().host())
                                + " in DNS or /etc/hosts (if that address is forwarded, check the forwarding and the firewall instead)"));
    }

    static Optional<Problem> blockedPorts(ClusterEvidence evidence) {
        List<PeerLink> links = only(
                evidence.site().peers().blocked(evidence.running()),
                link -> link.fromMember() && !withoutAddress(evidence).contains(link.to()));
        List<String> targets = distinct(links, PeerLink::to);
        List<Cause> causes = new ArrayList<>();
        for (String target : targets) {
            List<PeerLink> own = only(links, link -> link.to().equals(target));
            String text = "its peer URL %s cannot be reached from %s (%s)"
                    .formatted(own.getFirst().url(), text(own, PeerLink::from), text(own, PeerLink::detail));
            causes.add(Cause.fact(Cause.Kind.PEER_UNREACHABLE, target, text));
        }
        return Problem.ifAny(
                ClusterCondition.PEER_UNREACHABLE,
                causes,
                Repair.of(
                        Action.REPAIR_NETWORK,
                        targets,
                        text(oneWay(links), PeerLink::from),
                        text(oneWay(links), link -> link.url().text())));
    }

    /** If one member is cut off in both directions, the links that lead to it describe the whole fault. */
    private static List<PeerLink> oneWay(List<PeerLink> links) {
        for (String member : distinct(links, PeerLink::to)) {
            List<PeerLink> inward = only(links, link -> link.to().equals(member));
            List<String> others = distinct(inward, PeerLink::from);
            if (links.stream()
                    .allMatch(link ->
                            inward.contains(link) || (link.from().equals(member) && others.contains(link.to())))) {
                return inward;
            }
        }
        return links;
    }

    /** A connection to an address that the host does not have, or at which etcd does not listen, says nothing about a firewall. */
    private static List<String> withoutAddress(ClusterEvidence evidence) {
        return Stream.concat(evidence.having(HostFact.Kind.ADDRESS).stream(), RosterRow.misplaced(evidence).stream())
                .toList();
    }

    static Optional<Problem> closedClientPorts(ClusterEvidence evidence) {
        Map<String, Endpoint> closed =
                new LinkedHashMap<>(evidence.site().peers().closedClientUrls());
        withoutAddress(evidence).forEach(closed::remove);
        evidence.members(MemberCondition::needsData).forEach(member -> closed.remove(member.name()));
        if (!evidence.quorum()) {
            // The other hosts have tried their own loopback, where their members are down. A recovery gets there
            // through SSH.
            closed.values().removeIf(LoopbackRule::isLocal);
        }
        List<Cause> causes = new ArrayList<>();
        closed.forEach((member, url) -> causes.add(Cause.fact(
                Cause.Kind.CLIENT_PORT_CLOSED,
                member,
                "its client URL %s cannot be reached from this machine or from the other hosts".formatted(url))));
        List<String> names = List.copyOf(closed.keySet());
        return Problem.ifAny(
                ClusterCondition.CLIENT_PORT_CLOSED,
                causes,
                closed.values().stream().allMatch(LoopbackRule::isLocal)
                        ? Repair.of(Action.CHANGE_SETTING, names, UrlDetectors.LISTEN_FOR_OTHERS)
                        : Repair.of(Action.OPEN_CLIENT_PORT, names));
    }

    /**
     * TCP doubles its pause after each attempt that gets no answer, up to two minutes. A member can therefore stay cut off after the
     * network has been repaired, and its log does not say why.
     */
    static Optional<Problem> stalledConnections(ClusterEvidence evidence) {
        List<PeerLink> links = only(evidence.site().peers().links(), link -> link.result() == PeerLink.Result.STALLED);
        boolean unexplained = evidence.writesHang()
                || evidence
                        .members(condition ->
                                condition == MemberCondition.NO_LEADER || condition == MemberCondition.RUNS)
                        .stream()
                        .anyMatch(member -> !member.misconfigured());
        // A lost host, a slow disk and a transfer leave stalled connections too.
        boolean explained = evidence.tooFewRun()
                || evidence.site().recovery().isPresent()
                || !evidence.client().load().stalledDisks().isEmpty()
                || evidence.client().load().members().stream()
                        .anyMatch(member -> member.traffic().sendsDatabase())
                || evidence.members().stream()
                        .anyMatch(member -> !member.obstacles().isEmpty());
        if (!unexplained
                || explained
                || !evidence.site().peers().blocked(evidence.answering()).isEmpty()) {
            return Optional.empty();
        }
        List<String> hosts = distinct(links, PeerLink::from);
        List<Cause> causes = new ArrayList<>();
        for (String host : hosts) {
            String text = "its open connections to %s are stalled, although new connections succeed"
                    .formatted(text(only(links, link -> link.from().equals(host)), PeerLink::to));
            causes.add(Cause.fact(Cause.Kind.PEER_STALLED, host, text));
        }
        return Problem.ifAny(causes, Repair.of(Action.WAIT_FOR_CONNECTIONS, hosts));
    }

    /**
     * The others also lose a member whenever it restarts, so its own log must agree if it can be read. While a member has wrong data,
     * etcd itself closes connections, also those of sound members.
     */
    static Optional<Problem> unstableLinks(ClusterEvidence evidence) {
        if (!evidence.members(MemberCondition::needsData).isEmpty()) {
            return Optional.empty();
        }
        List<String> names = evidence.names(member -> comesAndGoes(evidence, member));
        return Problem.ifAny(
                names.stream()
                        .map(
                                name -> Cause.fact(
                                        Cause.Kind.WARNING,
                                        name,
                                        "the logs of the other members show that they have repeatedly lost and regained their connections to it"))
                        .toList(),
                Repair.of(
                        Action.REMOVE_OBSTACLE,
                        names,
                        "if that goes on, repair the host's network link, or the firewall or proxy that resets its connections; without pre-vote (off by default in etcd 3.4), each return forces an election"));
    }

    private static boolean comesAndGoes(ClusterEvidence evidence, MemberEvidence member) {
        String id = member.state().map(state -> state.member().hexId()).orElse("");
        List<RecentErrors> others = evidence.members().stream()
                .filter(other -> !other.name().equals(member.name()))
                .flatMap(other -> evidence.log(other).stream())
                .toList();
        boolean confirmed = evidence.log(member)
                .map(RecentErrors::recurring)
                .map(own -> own.returned().stream().anyMatch(peer -> Collections.frequency(own.returned(), peer) > 1))
                .orElse(member.host().isEmpty());
        return confirmed
                && !evidence.tooFewRun()
                && evidence.conditionOf(member) != MemberCondition.STOPPED
                && !others.isEmpty()
                && others.stream().allMatch(log -> log.recurring().keepsLosing(id));
    }

    private static List<PeerLink> only(List<PeerLink> links, Predicate<PeerLink> wanted) {
        return links.stream().filter(wanted).toList();
    }

    private static List<String> distinct(List<PeerLink> links, Function<PeerLink, String> part) {
        return links.stream().map(part).distinct().sorted().toList();
    }

    private static String text(List<PeerLink> links, Function<PeerLink, String> part) {
        return String.join(", ", distinct(links, part));
    }
}
