package dev.quorate.cluster.node;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.concurrent.PendingList;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import dev.quorate.session.health.ProbeTimeouts;
import dev.quorate.session.health.RaftMembership;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cluster that keeps serving while its members are changed one by one.
 *
 * @param polling how long to wait for a member to take part
 * @param nodes finds a member of the cluster file by its name; this may ask its host
 * @param rootLogin see {@link LifeCycle#rootLogin}
 */
public record RunningCluster(
        String name,
        EtcdClientFactory clients,
        EtcdSettings settings,
        Polling polling,
        Exclusions exclusions,
        Function<String, Optional<Node>> nodes,
        Supplier<Optional<String>> rootLogin,
        MemberAliases aliases) {

    private static final Set<Refusal> NOT_NOW = EnumSet.of(Refusal.MEMBERS_NOT_CONNECTED, Refusal.NO_MEMBER);

    /** Members that have not answered within this time are reported as unreachable. */
    public static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_ATTEMPTS = 3;
    private static final Duration TO_APPLY = Duration.ofSeconds(2);

    /** What this machine and the other hosts know of recoveries. A host that was off during one knows nothing. */
    @FunctionalInterface
    public interface Exclusions {
        /** Whether a recovery has excluded {@code member}, and it still has the old data. */
        boolean include(Node member) throws InterruptedException;
    }

    /** A cluster whose records are not at hand. */
    public RunningCluster(String name, EtcdClientFactory clients, EtcdSettings settings, Polling polling) {
        this(
                name,
                clients,
                settings,
                polling,
                _ -> false,
                _ -> Optional.empty(),
                Optional::empty,
                new MemberAliases(Optional.empty()));
    }

    public RunningCluster with(Polling newPolling) {
        return new RunningCluster(name, clients, settings, newPolling, exclusions, nodes, rootLogin, aliases);
    }

    /** The same cluster, reached at {@code endpoints} only. */
    public RunningCluster at(List<Endpoint> endpoints) {
        return new RunningCluster(
                name, clients, settings.withEndpoints(endpoints), polling, exclusions, nodes, rootLogin, aliases);
    }

    /** What to do if etcd has refused the login. All checks of a plan give this one remedy, so that advice has it once. */
    public String loginRemedy() {
        return rootLogin
                .get()
                .orElse("log in as a user with the root role: add --user NAME, and in a script --password-file FILE");
    }

    public EtcdClient connect() {
        return clients.connect(settings);
    }

    /** For a plan whose first steps need only the hosts: see {@link EtcdClient#connectInAdvance}. */
    public void connectInAdvance() {
        try (EtcdClient client = connect()) {
            client.connectInAdvance(client.endpoints());
        } catch (OperatorException _) {
            // The step that needs the cluster reports it.
        }
    }

    /** Like {@link EtcdClient#ask}. If there can be no client, {@code query} reports that when its result is wanted. */
    public <T> Pending<T> ask(Pending.Work<T> query) {
        try (EtcdClient client = connect()) {
            return client.ask(query);
        } catch (OperatorException _) {
            return Pending.of(false, query);
        }
    }

    /**
     * Changes the membership as soon as a leader answers and etcd accepts the change; fails if that takes longer than the
     * timeout allows. A change that reaches a follower of a leader that has just died would end in doubt.
     *
     * @param change must be safe to repeat
     */
    public void change(EtcdClient client, Runnable change) throws InterruptedException {
        if (!polling.until(() -> isLed(client) && isTaken(change))) {
            change.run();
        }
    }

    /** Like {@link #change}, for a change that is given the agreed members, so that it can see whether it has been made. */
    public void changeMembers(EtcdClient client, Consumer<List<Member>> change) throws InterruptedException {
        Runnable attempt = () -> change.accept(client.membership().list(true).members());
        if (!client.isDistant() || !isTakenAtOnce(client, change)) {
            change(client, attempt);
        }
    }

    /** Asks for the leader and for the members together. */
    private static boolean isTakenAtOnce(EtcdClient client, Consumer<List<Member>> change) throws InterruptedException {
        try (var agreed = client.ask(() -> client.membership().list(true))) {
            if (!isLed(client)) {
                return false;
            }
            change.accept(agreed.get().members());
            return true;
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.IN_DOUBT
                    || NOT_NOW.contains(e.failure().refusal())) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Waits a moment until every endpoint that answers lists the members as {@code changed} expects. etcd acknowledges a change
     * when the member asked has applied it, and the next question may reach another one.
     */
    public void awaitKnown(EtcdClient client, Predicate<List<Member>> changed) throws InterruptedException {
        Function<Endpoint, List<Member>> list =
                endpoint -> client.at(endpoint).membership().list(false).members();
        new Polling(polling.pause(), TO_APPLY, TO_APPLY.dividedBy(10))
                .until(() -> EndpointQuery.ask(client.endpoints(), TO_APPLY, list).stream()
                        .flatMap(reply -> reply.value().stream())
                        .allMatch(changed));
    }

    /** The members as the leader knows them or, during an election, as the member asked does. */
    public static List<Member> members(EtcdClient client) {
        try (var agreed = client.ask(() -> client.membership().list(true))) {
            return (isLed(client) ? agreed.get() : client.membership().list(false)).members();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Whether one of the endpoints is the leader now. */
    public static boolean isLed(EtcdClient client) {
        return leader(client).isPresent();
    }

    /** The endpoint that is the leader now, if one is. */
    public static Optional<Endpoint> leader(EtcdClient client) {
        try (var answers =
                PendingList.of(client.isDistant(), client.endpoints(), endpoint -> leads(client, endpoint))) {
            for (int index = 0; index < client.endpoints().size(); index++) {
                if (answers.get(index)) {
                    return Optional.of(client.endpoints().get(index));
                }
            }
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private static boolean leads(EtcdClient client, Endpoint endpoint) {
        try {
            EndpointStatus status = client.maintenance().status(endpoint);
            return status.leader() == status.header().memberId();
        } catch (OperatorException e) {
            return false;
        }
    }

    /**
     * Makes a membership change that is safe to repeat, and repeats it if there is no answer. Raft drops such a change without
     * an error while the leader changes, or has not applied the one before.
     */
    public static void send(Runnable change) {
        for (int attempt = 1; ; attempt++) {
            try {
                change.run();
                return;
            } catch (OperatorException e) {
                if (attempt == MAX_ATTEMPTS || e.failure().refusal() != Refusal.IN_DOUBT) {
                    throw e;
                }
            }
        }
    }

    /** Makes {@code change}. Returns false if etcd refuses it now, but may accept it a moment later. */
    private static boolean isTaken(Runnable change) {
        try {
            send(change);
            return true;
        } catch (OperatorException e) {
            if (NOT_NOW.contains(e.failure().refusal())) {
                return false;
            }
            throw e;
        }
    }

    /** The current state of the cluster. */
    public ClusterState probe() throws InterruptedException {
        try (EtcdClient client = connect()) {
            return aliases.rename(probe(client));
        }
    }

    /** Like {@link #probe()}, for the checks of a plan: they share one until a change, a wait or an answer. It must not decide on a vote. */
    public ClusterState sharedProbe() throws InterruptedException {
        try (EtcdClient client = connect()) {
            return SharedProbe.of(client);
        }
    }

    /** Like {@link #probe()}, but empty if no member reports the state. */
    public Optional<ClusterState> tryProbe() throws InterruptedException {
        try (EtcdClient client = connect()) {
            return ClusterProbe.probe(client, PROBE_TIMEOUT) instanceof ClusterState state
                    ? Optional.of(aliases.rename(state))
                    : Optional.empty();
        }
    }

    /**
     * The current state of the cluster that {@code client} is connected to.
     *
     * @throws OperatorException if no member reports the state of the cluster
     */
    public static ClusterState probe(EtcdClient client) throws InterruptedException {
        return stateOf(ClusterProbe.probe(client, PROBE_TIMEOUT));
    }

    /** Like {@link #probe(EtcdClient)} {@linkplain #withVotes with the votes}, but waits some seconds for an election to end. */
    public ClusterState afterElection(EtcdClient client) throws InterruptedException {
        ClusterState state =
                stateOf(ClusterProbe.afterElection(client, ProbeTimeouts.of(PROBE_TIMEOUT), polling.pause()));
        if (!state.electing()) {
            return withVotes(state, client);
        }
        // A probe that waits for a dead leader outlasts the election, and reports the answers from its beginning.
        polling.pause().sleep(polling.interval());
        return withVotes(probe(client), client);
    }

    /** {@code state} with the votes that raft counts, for a decision that depends on them. */
    public ClusterState withVotes(ClusterState state) throws InterruptedException {
        try (EtcdClient client = connect()) {
            return withVotes(state, client);
        }
    }

    private ClusterState withVotes(ClusterState state, EtcdClient client) throws InterruptedException {
        return RaftMembership.addTo(state, client, settings.timeouts().dial());
    }

    private static ClusterState stateOf(ProbeResult result) {
        return switch (result) {
            case ClusterState state -> state;
            case ProbeResult.Nothing nothing -> throw noMemberAnswers(nothing);
        };
    }

    private static OperatorException noMemberAnswers(ProbeResult.Nothing nothing) {
        return nothing.refusal()
                .map(OperatorException::new)
                .orElseGet(() -> OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        "no member responded with the state of the cluster",
                        "run 'status' to see the error for each endpoint"));
    }
}
