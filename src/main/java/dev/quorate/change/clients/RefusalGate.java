package dev.quorate.change.clients;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.ClientConnection;
import dev.quorate.cluster.clients.ClientSurvey;
import dev.quorate.cluster.clients.RefusalReason;
import dev.quorate.cluster.clients.RefusedClient;
import dev.quorate.cluster.clients.UnloggedRefusals;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Halts a rolling change before the next member if a member that was changed refuses a client that the cluster served at the start.
 * The other members then still serve that client.
 *
 * <p>A client that was already being refused for the same reason does not halt it. Its address may be shared with one that works, and
 * this also lets an operator continue by repeating the command. Neither does a client whose certificate is revoked: a restart is the
 * way to close its connections.
 *
 * <p>Where the log shows no refusals, a client that does not come back to the changed member halts the change too.
 *
 * <p>If connections or a log cannot be read, the change continues with a warning.
 */
public final class RefusalGate implements StepGate {

    /** gRPC tries three times in this period. */
    private static final Duration TO_RECONNECT = Duration.ofSeconds(6);

    private static final int MAX_LISTED = 3;

    private final List<Node> members;
    private final Polling toReconnect;
    private final Hint wayBack;
    private final Clock clock;
    private final PlanListener listener;
    private final Set<String> warnings = new HashSet<>();
    private final Map<Node, Set<String>> earlierLines = new LinkedHashMap<>();
    private final Set<List<Object>> earlierRefusals = new HashSet<>();
    private Optional<List<ClientConnection>> served = Optional.empty();

    /** The gate of {@code operation}. Only a change that may lock clients out waits for them to try a restarted member again. */
    public static RefusalGate of(ClusterOperation operation, OperationContext cluster, PlanListener listener) {
        boolean watched = !operation.isRecovery() && !cluster.cluster().isNew();
        boolean risky = watched && operation.clientChanges(cluster).stream().anyMatch(ClientChange::mayRefuseClients);
        return new RefusalGate(
                watched ? ClientStages.serving(cluster) : List.of(),
                new Polling(cluster.tools().pause(), risky ? TO_RECONNECT : Duration.ZERO, Duration.ofSeconds(1)),
                Hint.fix("to go back, " + operation.wayBackForClients(cluster.cluster()))
                        .plus("; ", Hint.repeat("to continue, update the client and run the command again")),
                cluster.tools().clock(),
                listener);
    }

    /** @param toReconnect how long to wait for the clients of a restarted member to try it again */
    RefusalGate(List<Node> members, Polling toReconnect, Hint wayBack, Clock clock, PlanListener listener) {
        this.members = List.copyOf(members);
        this.toReconnect = toReconnect;
        this.wayBack = wayBack;
        this.clock = clock;
        this.listener = listener;
    }

    @Override
    public synchronized void before(Step step) throws InterruptedException {
        if (!step.isPausePoint()) {
            return;
        }
        if (served.isEmpty()) {
            begin();
        }
        if (served.orElseThrow().isEmpty()) {
            return;
        }
        Optional<String> refusals = newRefusals();
        if (refusals.isPresent()) {
            throw OperatorException.of(ExitCode.ERROR, refusals.get(), wayBack);
        }
        // The clock of a host may be wrong, and etcd 3.4 logs no times, so new lines are told from old ones by their
        // text.
        for (Node node : members) {
            if (node.name().equals(step.target())) {
                earlierLines.remove(node);
                earlierLines.put(node, Set.copyOf(log(node)));
            }
        }
    }

    private void begin() throws InterruptedException {
        List<HostReply<List<ClientConnection>>> replies = new ArrayList<>(ClientSurvey.connectionsOf(members));
        for (Node node : members) {
            if (replies.stream().anyMatch(reply -> isGapOf(reply, node)) && isDown(node)) {
                replies.removeIf(reply -> isGapOf(reply, node));
            }
        }
        ClientSurvey survey = new ClientSurvey(replies, List.of());
        survey.gaps().forEach(this::warn);
        served = Optional.of(survey.connected());
        if (!survey.connected().isEmpty()) {
            for (Node node : members) {
                HostReply.of(node.name(), node, each -> ClientSurvey.refusedBy(each, clock.instant())).value().stream()
                        .flatMap(List::stream)
                        .filter(refusal -> !refusal.mayBeOwn())
                        .forEach(refusal -> earlierRefusals.add(List.of(refusal.source(), refusal.reason())));
            }
        }
    }

    private static boolean isGapOf(HostReply<?> reply, Node node) {
        return reply.member().equals(node.name()) && reply.failure().isPresent();
    }

    /** A member that is known to be down has no clients. */
    private static boolean isDown(Node node) throws InterruptedException {
        return !HostReply.of(node.name(), node, each -> each.status().alive())
                .value()
                .orElse(true);
    }

    private void warn(String gap) {
        if (warnings.add(gap)) {
            listener.warned("warning: Quorate could not check whether this change locks clients out, because " + gap);
        }
    }

    /** After the last member, it is too late for anything but a warning. */
    public synchronized void finish() {
        try {
            newRefusals().map("warning: "::concat).ifPresent(listener::warned);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** What the changed members refuse now, as a statement. */
    private Optional<String> newRefusals() throws InterruptedException {
        if (earlierLines.isEmpty()) {
            return Optional.empty();
        }
        if (toReconnect.limit().isPositive()) {
            toReconnect.until(() -> !refused().isEmpty() || missing().isEmpty());
        }
        List<RefusedClient> refused = refused();
        if (refused.isEmpty()) {
            return toReconnect.limit().isPositive() ? notReturned() : Optional.empty();
        }
        return Optional.of("a client that was served before this change is now refused: "
                + refused.stream().limit(MAX_LISTED).map(RefusedClient::text).collect(Collectors.joining("; ")));
    }

    /**
     * A client may have gone for a reason of its own, so this is only a warning if the log would show a refusal. A client that uses one
     * member at a time does not count if it has moved to another one.
     */
    private Optional<String> notReturned() throws InterruptedException {
        Set<String> missing = new TreeSet<>(missing());
        if (!missing.isEmpty()) {
            Set<String> elsewhere =
                    addresses(new ClientSurvey(ClientSurvey.connectionsOf(members), List.of()).connected().stream());
            missing.removeIf(address -> elsewhere.contains(address) && usedOneMember(address));
        }
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String statement = "a client that was connected to %s before this change has not come back: %s"
                .formatted(last().name(), missing.stream().limit(MAX_LISTED).collect(Collectors.joining(", ")));
        if (UnloggedRefusals.cause(last()).isPresent()) {
            return Optional.of(statement);
        }
        if (warnings.add(statement)) {
            listener.warned("warning: " + statement);
        }
        return Optional.empty();
    }

    private boolean usedOneMember(String address) {
        return served.orElseThrow().stream()
                        .filter(each -> each.address().equals(address))
                        .map(ClientConnection::member)
                        .distinct()
                        .count()
                == 1;
    }

    /** The member that was changed last. */
    private Node last() {
        return List.copyOf(earlierLines.keySet()).getLast();
    }

    /** The addresses of the clients of {@link #last} that are not connected to it again. None if that cannot be seen. */
    private Set<String> missing() throws InterruptedException {
        Node last = last();
        Set<String> missing = addresses(
                served.orElseThrow().stream().filter(each -> each.member().equals(last.name())));
        HostReply<List<ClientConnection>> now = HostReply.of(last.name(), last, ClientConnection::of);
        if (now.value().isEmpty()) {
            warn("the connections to %s could not be listed".formatted(last.name()));
            return Set.of();
        }
        missing.removeAll(addresses(now.value().get().stream()));
        return missing;
    }

    private List<RefusedClient> refused() throws InterruptedException {
        Set<String> addresses = addresses(served.orElseThrow().stream());
        List<RefusedClient> refused = new ArrayList<>();
        for (Map.Entry<Node, Set<String>> changed : earlierLines.entrySet()) {
            List<String> lines = log(changed.getKey()).stream()
                    .filter(line -> !changed.getValue().contains(line))
                    .toList();
            RefusedClient.in(changed.getKey().name(), lines).stream()
                    .filter(each -> addresses.contains(each.source()) && each.isLockedOut())
                    .filter(each -> each.reason() != RefusalReason.REVOKED)
                    .filter(each -> !earlierRefusals.contains(List.of(each.source(), each.reason())))
                    .forEach(refused::add);
        }
        return refused;
    }

    private static Set<String> addresses(Stream<ClientConnection> connections) {
        return connections.map(ClientConnection::address).collect(Collectors.toCollection(HashSet::new));
    }

    private List<String> log(Node node) throws InterruptedException {
        List<String> lines =
                HostReply.of(node.name(), node, ClientSurvey::log).value().orElse(List.of());
        if (lines.isEmpty()) {
            warn("the log of %s is empty or cannot be read".formatted(node.name()));
        }
        return lines;
    }
}
