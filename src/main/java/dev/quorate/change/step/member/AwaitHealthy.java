package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.concurrent.PendingList;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.Metrics;
import java.util.List;
import java.util.Optional;

/** Waits until every member answers and knows the same leader. */
public record AwaitHealthy(
        String cluster, List<Node> nodes, EtcdClientFactory clients, EtcdSettings settings, Polling polling)
        implements Step {

    public static final String TITLE = "wait until healthy";

    public static final String HAS_LEADER = "etcd_server_has_leader";

    public AwaitHealthy {
        nodes = List.copyOf(nodes);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, cluster);
    }

    @Override
    public boolean changes() {
        return false;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        List<State> states = Node.states(nodes);
        if (states.contains(State.DEAD)) {
            return StepState.needed(nodes.get(states.indexOf(State.DEAD)).name() + " has exited");
        }
        if (!states.stream().allMatch(State.RUNNING::equals)) {
            return StepState.unknownUntil("start member", Node.notRunning(nodes, states));
        }
        try (EtcdClient client = clients.connect(settings)) {
            return complaint(client).map(StepState::needed).orElseGet(StepState::done);
        }
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = clients.connect(settings)) {
            DatabaseWait wait = DatabaseWait.toReturn(nodes, client, polling);
            if (!wait.until(new Watching(client))) {
                throw OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        "the cluster did not become healthy within %d s: %s"
                                .formatted(
                                        wait.limit().toSeconds(),
                                        complaint(client).orElse("it became healthy just after the timeout")));
            }
        }
    }

    /**
     * Asks the members each time, but their hosts only every few times. Hosts must be asked because a process that has ended
     * will never answer, but not too often, because they may be busy with an election.
     */
    private final class Watching implements Polling.Condition {

        private static final int POLLS_PER_HOST = 5;

        private final EtcdClient client;
        private int polls;

        Watching(EtcdClient client) {
            this.client = client;
        }

        @Override
        public boolean holds() throws InterruptedException {
            if (complaint(client).isEmpty()) {
                return true;
            }
            polls++;
            if (polls % POLLS_PER_HOST == 0) {
                requireAllAlive();
            }
            return false;
        }
    }

    /** Fails if a process has ended, with the reason from its log. */
    private void requireAllAlive() throws InterruptedException {
        List<State> states = Node.states(nodes);
        for (int index = 0; index < nodes.size(); index++) {
            if (states.get(index) == State.STOPPED || states.get(index) == State.DEAD) {
                Node ended = nodes.get(index);
                throw new OperatorException(new Failure(
                        ended.name() + " has exited: " + LogReason.of(ended),
                        Hint.NONE,
                        ExitCode.ERROR,
                        Refusal.PROCESS_EXITED));
            }
        }
    }

    /** The first reason found why the cluster is not healthy; empty if it is. */
    private Optional<String> complaint(EtcdClient client) throws InterruptedException {
        boolean distant = nodes.stream().anyMatch(node -> node.host().isDistant());
        try (var leaders = PendingList.of(
                distant,
                client.endpoints(),
                endpoint -> client.maintenance().status(endpoint).leader())) {
            return complaint(client, leaders);
        }
    }

    private Optional<String> complaint(EtcdClient client, PendingList<Long> leaders) throws InterruptedException {
        long leader = 0;
        for (int index = 0; index < client.endpoints().size(); index++) {
            Endpoint endpoint = client.endpoints().get(index);
            try {
                long known = leaders.get(index);
                if (known == 0 || (leader != 0 && leader != known)) {
                    return Optional.of(endpoint + " reports no leader, or a different leader than the other members");
                }
                leader = known;
            } catch (OperatorException e) {
                if (e.failure().refusal().isAboutLogin() && hasLeader(client, endpoint)) {
                    continue;
                }
                return serveElsewhere(client)
                        ? Optional.empty()
                        : Optional.of(e.failure().what());
            }
        }
        return Optional.empty();
    }

    /** Whether the member at {@code endpoint} knows a leader. This needs no login. */
    public static boolean isLed(EtcdClient client, Endpoint endpoint) {
        try {
            return client.maintenance().status(endpoint).leader() != 0;
        } catch (OperatorException e) {
            return e.failure().refusal().isAboutLogin() && hasLeader(client, endpoint);
        }
    }

    /** By its metrics, which need no login: restored data can have users whose passwords are not known here. */
    private static boolean hasLeader(EtcdClient client, Endpoint endpoint) {
        try {
            return Metrics.parse(client.metrics(endpoint), List.of(HAS_LEADER))
                            .value(HAS_LEADER)
                            .orElse(0.0)
                    > 0;
        } catch (OperatorException e) {
            return false;
        }
    }

    /**
     * Whether all members are healthy at the URLs they advertise. A member whose port was changed by hand uses that port
     * until it is restarted with the one of the cluster file.
     */
    private boolean serveElsewhere(EtcdClient client) throws InterruptedException {
        return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                && nodes.stream().allMatch(node -> healthy(state, node.name()));
    }

    private static boolean healthy(ClusterState state, String name) {
        return state.members().stream().anyMatch(member -> member.name().equals(name) && member.healthy());
    }
}
