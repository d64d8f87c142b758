package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.GoDuration;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RestartCause;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.restart.RestartOrder;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.GuardedStep;
import dev.quorate.kernel.plan.InformedStep;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restarts a member whose process is older than its program or files, while the other members keep serving. They must have a
 * quorum without it, which is checked right before the restart, and the leadership is moved away first. The step ends when
 * the member has caught up. The leader is restarted last, so that the leadership moves only once, to a member that keeps it.
 */
public final class RestartMember extends InformedStep<StepState> implements ReturningStep, GuardedStep {

    public static final String TITLE = "restart member";

    private static final int LEADERS_TURN = 1;
    private static final int TURN_OF_THE_DEAD = -1;

    private final Node node;
    private final List<RestartCause> causes;
    private final RunningCluster cluster;
    private final ExpectedVotes expected;
    private final RestartRules rules;
    private final StartMember starting;
    private final StartPrecautions precautions;
    private Optional<EtcdVersion> formerVersion = Optional.empty();
    private boolean outage;
    private boolean restarted;

    /** @param expected the votes that earlier steps of the plan will add */
    public RestartMember(
            Node node, List<RestartCause> causes, RunningCluster cluster, ExpectedVotes expected, RestartRules rules) {
        this.node = node;
        this.causes = List.copyOf(causes);
        this.cluster = cluster;
        this.expected = expected;
        this.rules = rules;
        this.starting = new StartMember(node, cluster);
        this.precautions = new StartPrecautions(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, node.name());
    }

    @Override
    public Optional<RunningCluster> returnedTo() {
        boolean ordered = restarted && causes.stream().anyMatch(RestartOrder.class::isInstance);
        return ordered ? Optional.of(cluster) : starting.returnedTo();
    }

    /** Whether it has restarted a member that was running. */
    public boolean hasRestarted() {
        return restarted;
    }

    @Override
    public List<String> notes() {
        return Stream.concat(starting.notes().stream(), precautions.notes().stream())
                .toList();
    }

    @Override
    public boolean isPausePoint() {
        return true;
    }

    @Override
    public int turn() throws InterruptedException {
        if (!(foresee() instanceof StepState.Needed)) {
            return 0;
        }
        try (Pending<ClusterState> state = cluster.ask(cluster::probe)) {
            if (!alive()) {
                return TURN_OF_THE_DEAD;
            }
            return state.get().leader().filter(this::isNode).isPresent() ? LEADERS_TURN : 0;
        }
    }

    @Override
    protected StepState judge(StepState cause) throws InterruptedException {
        if (!(cause instanceof StepState.Needed(String why, List<Change> changes))) {
            return cause;
        }
        try (var votes = cluster.ask(() -> judgeVotes(why))) {
            return judgeHost(votes);
        }
    }

    /** What is wrong on the host comes before {@code votes}, which {@link #change} counts again. */
    private StepState judgeHost(Pending<StepState> votes) throws InterruptedException {
        if (!alive()) {
            return starting.inspect();
        }
        Optional<StepState.Blocked> withoutData = OnDemandHost.unlessSpared(() -> StartMember.refusalOfRestart(node));
        Optional<StepState.Blocked> noReturn = withoutData.isPresent() ? withoutData : StopMember.refusalOfStop(node);
        return noReturn.isPresent() ? noReturn.get() : votes.get();
    }

    private StepState judgeVotes(String why) throws InterruptedException {
        Optional<ClusterState> state = probe();
        if (state.isEmpty()) {
            return StepState.needed(why + "; no member is responding", List.of("restart " + node.service()));
        }
        Optional<StepState.Blocked> login =
                rules.login().refusalOfRestart(cluster, state.get(), node.name(), rules.outage());
        return login.isPresent() ? login.get() : judge(state.get(), why);
    }

    /** The state of the cluster. Empty if no member answers and an outage is allowed, because then there already is one. */
    private Optional<ClusterState> probe() throws InterruptedException {
        return rules.outage() ? cluster.tryProbe() : Optional.of(cluster.probe());
    }

    private boolean alive() throws InterruptedException {
        return node.status().alive();
    }

    /** All reasons for a restart as one; unknown if one of them is unknown. */
    @Override
    protected StepState find() throws InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (RestartCause cause : causes) {
            StepState state = cause.inspect();
            if (state instanceof StepState.UnknownUntil) {
                return state;
            }
            if (state instanceof StepState.Needed(String why, List<Change> changes)) {
                reasons.add(why);
            }
        }
        return reasons.isEmpty() ? StepState.done() : StepState.needed(String.join("; ", reasons));
    }

    private StepState judge(ClusterState listed, String why) throws InterruptedException {
        ClusterState state = cluster.withVotes(listed);
        Optional<MemberConflict> unclear = MemberConflict.unclearName(new JoiningMember(node), state.listed());
        if (unclear.isPresent()) {
            return unclear.get().blocked();
        }
        Optional<MemberState> self = self(state);
        if (self.isEmpty()) {
            return StepState.blocked(
                    node.name() + " is running, but is not a member of " + cluster.name(),
                    "compare the output of 'member list' with the cluster file");
        }
        List<Change> changes = new ArrayList<>();
        if (self.get().role() == Role.LEADER) {
            MoveLeader.change(state, self.get().name()).ifPresent(changes::add);
        }
        Change restart = Change.of("restart " + node.service());
        changes.add(restart);
        if (rules.soak().isPositive()) {
            changes.add(Change.of("clients of this member must use other members for a few seconds"));
            changes.add(Change.of("wait until the member has caught up, then wait another %s"
                    .formatted(GoDuration.brief(rules.soak()))));
        }
        QuorumPolicy.Decision stop = QuorumPolicy.mayStop(state, self.get().name());
        if (!stop.allowed() && !rules.outage()) {
            return expected.next(state)
                    .map(step -> StepState.waiting(
                            why + "; one at a time, and only while the other members have a quorum", step))
                    .orElseGet(() -> stop.refusalOfOutage(why));
        }
        if (!self.get().votes() || !self.get().healthy()) {
            return StepState.needed(why, changes);
        }
        changes.set(changes.indexOf(restart), stop.change(restart.text()));
        return StepState.needed("%s; during the restart %s".formatted(why, stop.counted()), changes);
    }

    private Optional<MemberState> self(ClusterState state) {
        return state.members().stream().filter(this::isNode).findFirst();
    }

    private boolean isNode(MemberState member) {
        return new JoiningMember(node).is(member.member());
    }

    @Override
    protected void change(StepState cause) throws InterruptedException {
        if (!alive()) {
            start();
            return;
        }
        if (node.settings().comparesDataAtStart()) {
            requireSameData();
        }
        var guard = new StopGuard(cluster, this::count);
        guard.check().pass();
        precautions.beforeRestart();
        guard.check().before(() -> node.services().restart(node.service()));
        restarted = true;
        Optional<ClusterState> before = guard.counted();
        if (before.isEmpty()) {
            // for a moment the process is still the shell that starts etcd
            cluster.polling().until(() -> find() instanceof StepState.Done);
            return;
        }
        precautions.finishStart(List.of());
        try (EtcdClient client = cluster.connect()) {
            await(client, before.get());
        }
    }

    /** A sound member would not come back either. One that does not serve has nothing to lose. */
    private void requireSameData() throws InterruptedException {
        Optional<ClusterState> state = cluster.tryProbe();
        if (state.flatMap(this::self).filter(MemberState::healthy).isEmpty()) {
            return;
        }
        DataComparison found = DataComparison.ofServing(cluster, state.orElseThrow());
        if (found.differs()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd would refuse to start again, because the data of the members differs: " + found.text(),
                    Hint.diagnose("run 'recover %s' to rebuild the member that differs".formatted(cluster.name())));
        }
    }

    /** Also moves the leadership away. Without a quorum there is no service to protect, and the member cannot become healthy alone. */
    private Optional<ClusterState> count() throws InterruptedException {
        Optional<ClusterState> found = outage
                ? Optional.empty()
                : probe().filter(state -> !rules.outage() || state.votes().present());
        outage = found.isEmpty();
        if (found.isPresent()) {
            requireVotes(found.get());
            formerVersion = self(found.get())
                    .flatMap(MemberState::status)
                    .flatMap(status -> EtcdVersion.parse(status.version()));
            try (EtcdClient client = cluster.connect()) {
                MoveLeader.handOver(client, found.get(), node.nameIn(found.get()));
            }
        }
        return found;
    }

    public Node node() {
        return node;
    }

    /** The version that the member ran before this step restarted it; empty if that is not known. */
    public Optional<EtcdVersion> formerVersion() {
        return formerVersion;
    }

    /** Whether the member runs, answers and has a leader. */
    public boolean isServing() throws InterruptedException {
        return alive()
                && cluster.tryProbe()
                        .flatMap(this::self)
                        .filter(MemberState::healthy)
                        .isPresent();
    }

    /** Restarts a member that has not come back from this step, and waits until it serves. It has no vote to lose. */
    public void again() throws InterruptedException {
        StopGuard.ofLock().before(() -> node.services().restart(node.service()));
        try (EtcdClient client = cluster.connect()) {
            DatabaseWait wait = DatabaseWait.toReturn(List.of(node), client, cluster.polling());
            boolean serving = wait.until(() -> {
                requireAlive();
                return isServing();
            });
            if (!serving) {
                throw notRejoined(wait);
            }
        }
    }

    private void requireVotes(ClusterState state) throws InterruptedException {
        switch (judge(state, "the member must be restarted")) {
            case StepState.Needed _, StepState.Done _ -> {}
            case StepState.Blocked blocked -> throw blocked.failure();
            case StepState.UnknownUntil later ->
                throw OperatorException.of(ExitCode.ERROR, later.obstacle(), "run 'status' to check the members");
        }
    }

    /** Starts the member. Does not wait for it if so many are down that others must be started before it can take part. */
    private void start() throws InterruptedException {
        starting.apply();
        try (EtcdClient client = cluster.connect()) {
            if (ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                    && state.votes().missing() <= 1) {
                await(client, state);
            }
        }
    }

    /** Waits until as many voters are healthy as before, including this one, and it has applied what any member had applied. */
    private void await(EtcdClient client, ClusterState before) throws InterruptedException {
        RollingGate gate = new RollingGate(before, node.nameIn(before));
        DatabaseWait wait = DatabaseWait.toReturn(List.of(node), client, cluster.polling());
        boolean healthy = wait.until(() -> {
            requireAlive();
            return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState now
                    && gate.isOpen(now);
        });
        if (!healthy) {
            throw cluster.tryProbe()
                    .filter(gate::hasCaughtUp)
                    .map(now -> othersMissing(now, gate))
                    .orElseGet(() -> notRejoined(wait));
        }
        new SoakTime(cluster, client, gate.voters()).pass(rules.soak());
    }

    private static OperatorException othersMissing(ClusterState now, RollingGate gate) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the member has rejoined the cluster, but only %d voting members are healthy instead of %d"
                        .formatted(now.votes().healthy(), gate.voters()),
                "run 'status' to see which other member is missing");
    }

    private OperatorException notRejoined(DatabaseWait wait) {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "the member was restarted, but did not rejoin the cluster within %d s"
                        .formatted(wait.limit().toSeconds()),
                "check its log: host logs --hosts " + node.host().name());
    }

    private void requireAlive() throws InterruptedException {
        if (node.state() == State.DEAD) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd exited after the restart: " + LogReason.of(node),
                    "fix the cause shown in the log");
        }
    }
}
