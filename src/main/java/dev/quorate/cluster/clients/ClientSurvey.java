package dev.quorate.cluster.clients;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the hosts of a cluster show of its clients.
 *
 * @param connections for each member that was asked
 * @param refusals for each member that was asked
 */
public record ClientSurvey(
        List<HostReply<List<ClientConnection>>> connections, List<HostReply<List<RefusedClient>>> refusals) {

    /** For a cluster whose hosts were not asked. */
    public static final ClientSurvey NONE = new ClientSurvey(List.of(), List.of());

    /** How much of each log is read. */
    public static final int LOG_LINES = 1000;

    private static final int MAX_LISTED = 10;

    /** Never fails: a host that cannot be asked is one of the {@link #gaps}. */
    public static ClientSurvey of(List<Node> nodes, Instant now) throws InterruptedException {
        return new ClientSurvey(
                connectionsOf(nodes),
                ParallelWork.onHosts(nodes, node -> HostReply.of(node.name(), node, each -> refusedBy(each, now))));
    }

    /** Opens the hosts of {@code cluster} in a way that cannot change them. */
    public static ClientSurvey of(ClusterHosts hosts, KnownCluster cluster, Instant now) throws InterruptedException {
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec())) {
            return of(
                    cluster.layouts(member -> new ReadOnlyHost(open.of(member))).stream()
                            .filter(layout -> !layout.joins())
                            .map(NodeLayout::node)
                            .toList(),
                    now);
        }
    }

    public static List<HostReply<List<ClientConnection>>> connectionsOf(List<Node> nodes) throws InterruptedException {
        return ParallelWork.onHosts(nodes, node -> HostReply.of(node.name(), node, ClientConnection::of));
    }

    public static List<RefusedClient> refusedBy(Node node, Instant now) throws InterruptedException {
        List<String> log = log(node);
        if (log.isEmpty()) {
            throw OperatorException.of(ExitCode.ERROR, "its log is empty or cannot be read");
        }
        return RefusedClient.recentIn(node.name(), log, now);
    }

    public static List<String> log(Node node) throws InterruptedException {
        return node.services().logTail(node.service(), LOG_LINES);
    }

    public List<ClientConnection> connected() {
        return values(connections);
    }

    public List<RefusedClient> refused() {
        return values(refusals);
    }

    private static <T> List<T> values(List<HostReply<List<T>>> replies) {
        return replies.stream()
                .flatMap(reply -> reply.value().stream())
                .flatMap(List::stream)
                .toList();
    }

    /** What could not be read, as statements. */
    public List<String> gaps() {
        return Stream.concat(
                        gaps(connections, "the connections to %s could not be listed: %s"),
                        gaps(refusals, "the log of %s could not be read: %s"))
                .toList();
    }

    private static <T> Stream<String> gaps(List<HostReply<T>> replies, String format) {
        Map<String, List<String>> members = new LinkedHashMap<>();
        replies.forEach(reply -> reply.failure()
                .ifPresent(why -> members.computeIfAbsent(why.what(), _ -> new ArrayList<>())
                        .add(reply.member())));
        return members.entrySet().stream()
                .map(each -> format.formatted(String.join(", ", each.getValue()), each.getKey()));
    }

    /** Who is connected and who is refused, as sentences for an operator who is about to decide. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        List<String> listed = connections.stream()
                .filter(reply -> reply.value().isPresent())
                .map(HostReply::member)
                .toList();
        if (!connected().isEmpty()) {
            lines.add("Still connected: " + clients() + ".");
        } else if (!listed.isEmpty()) {
            lines.add(
                    "No connection to %s was seen. A client that is idle or not running may still have the old settings."
                            .formatted(String.join(", ", listed)));
        }
        refused().stream()
                .filter(each -> !each.mayBeOwn())
                .limit(MAX_LISTED)
                .forEach(each -> lines.add(each.text() + "."));
        gaps().forEach(gap -> lines.add("Not seen: " + gap + "."));
        return lines;
    }

    private String clients() {
        Map<String, List<String>> members = connected().stream()
                .collect(Collectors.groupingBy(
                        ClientConnection::client,
                        LinkedHashMap::new,
                        Collectors.mapping(ClientConnection::member, Collectors.toList())));
        String listed = members.entrySet().stream()
                .limit(MAX_LISTED)
                .map(each -> "%s (to %s)".formatted(each.getKey(), String.join(", ", each.getValue())))
                .collect(Collectors.joining(", "));
        return members.size() > MAX_LISTED
                ? "%s, and %d more that 'clients' lists".formatted(listed, members.size() - MAX_LISTED)
                : listed;
    }
}
