package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.adapter.remote.ServiceStatus.State;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.cluster.data.DatabaseWait;
import dev.quorate.cluster.log.LogReason;
import dev.quorate.cluster.membership.MemberIdentity;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.PeerTraffic;
import dev.quorate.session.health.ProbeResult;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Promotes a learner to a voting member once it has caught up, and waits until it takes part. etcd only requires that the
 * learner has nine tenths of the leader's log, so {@link QuorumPolicy} is asked too. The member gets or keeps its vote only if {@link JoinedData} finds that it has the data of the others.
 */
public final class PromoteMember implements Step {

    public static final String TITLE = "promote member";

    /**
     * Refusals that are temporary. The last one occurs if the leader has promoted the member, but the member asked does not
     * know it yet.
     */
    private static final Set<Refusal> TRANSIENT = EnumSet.of(
            Refusal.LEARNER_BEHIND, Refusal.MEMBERS_NOT_CONNECTED, Refusal.MEMBERS_NOT_STARTED, Refusal.NO_LEARNER);

    private static final String VOTES = "already a voting member";
    private static final Duration MEASURE_EVERY = Duration.ofSeconds(4);

    private final MemberIdentity newcomer;
    private final RunningCluster cluster;
    private final JoinedData data;
    private volatile boolean compared;
    private Optional<CatchUp> measured = Optional.empty();
    private volatile Optional<String> refused = Optional.empty();
    private long measuredAt;
    private volatile Optional<String> progress = Optional.empty();

    public PromoteMember(MemberIdentity newcomer, RunningCluster cluster) {
        this(newcomer, cluster, new JoinedData(newcomer.name(), List.of()));
    }

    public PromoteMember(MemberIdentity newcomer, RunningCluster cluster, JoinedData data) {
        this.data = data;
        this.newcomer = newcomer;
        this.cluster = cluster;
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, newcomer.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            Optional<Member> member = find(client);
            if (member.isEmpty()) {
                return StepState.unknownUntil(AddMember.TITLE, "the member is not in the member list");
            }
            data.connectInAdvance(client, member.get());
            if (!alive(member.get())) {
                return newcomer.managed().isPresent()
                        ? StepState.unknownUntil("start member", "the new member is not running")
                        : StepState.waiting("the learner becomes a voting member", AwaitMemberStart.TITLE);
            }
            if (member.get().learner()) {
                return StepState.needed("currently a learner", List.of("member promote " + newcomer.name()));
            }
            if (!member.get().started()) {
                return StepState.needed("not joined yet");
            }
            return compared
                    ? StepState.done(VOTES)
                    : data.compare(client, member.get()).map(this::ofVoter).orElse(StepState.done(VOTES));
        }
    }

    /** An earlier run was interrupted after the promotion. */
    private StepState ofVoter(JoinedData.Doubt doubt) {
        return doubt.differs()
                ? StepState.needed(doubt.text(), List.of("member remove " + newcomer.name()))
                : StepState.blocked(
                        doubt.text(), Hint.fix("remove that obstacle").thenRepeat());
    }

    private Optional<Member> find(EtcdClient client) {
        return newcomer.among(client.membership().list(false).members());
    }

    /** Without its host, only the member list shows that it has started. */
    private boolean alive(Member member) throws InterruptedException {
        Optional<Node> node = newcomer.managed();
        return node.isPresent() ? node.get().status().alive() : member.started();
    }

    @Override
    public void apply() throws InterruptedException {
        measuredAt = System.nanoTime();
        try (EtcdClient client = cluster.connect()) {
            DatabaseWait wait = DatabaseWait.toReceive(client, cluster.polling());
            if (!wait.until(() -> promoted(client))) {
                throw OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        refused.orElse("the learner did not catch up with the leader within %d s"
                                        .formatted(wait.limit().toSeconds()))
                                + ". It remains a learner, which does not affect the quorum",
                        newcomer.managed()
                                .map(node -> "check its log: host logs --hosts "
                                        + node.host().name())
                                .orElse("check its log; if it has lost its data again, run: member remove "
                                        + ShellCommand.quote(newcomer.name())));
            }
            awaitVote(client);
        }
    }

    private void awaitVote(EtcdClient client) throws InterruptedException {
        try (var listed = client.ask(() -> find(client))) {
            cluster.awaitKnown(
                    client,
                    members -> newcomer.among(members).filter(Member::learner).isEmpty());
            Optional<Member> voter = listed.get();
            if (voter.isPresent()) {
                data.afterPromotion(client, voter.get(), cluster.polling(), new RemoveMember(newcomer, cluster)::apply);
                compared = true;
            }
        }
    }

    /** Whether a member has joined in {@code report}, and so was found to have the data of the others. */
    public static boolean hasCompared(PlanReport report) {
        return report.outcomes().stream().anyMatch(outcome -> outcome.step().unwrapped() instanceof PromoteMember);
    }

    @Override
    public Optional<String> progress() {
        return refused.or(() -> progress);
    }

    private void measure(EtcdClient client) throws InterruptedException {
        if (newcomer.managed().isEmpty()
                || System.nanoTime() - measuredAt < MEASURE_EVERY.toNanos()
                || !(ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state)) {
            return;
        }
        Optional<CatchUp> now = CatchUp.of(newcomer.managed().get(), state);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - measuredAt);
        progress = now.map(found -> found.text(measured.orElse(found), elapsed));
        measured = now;
        measuredAt = System.nanoTime();
    }

    private boolean promoted(EtcdClient client) throws InterruptedException {
        Optional<Member> member;
        try (var listed = client.ask(() -> find(client))) {
            requireAlive();
            measure(client);
            member = listed.get().filter(Member::started);
        }
        if (member.isEmpty()) {
            return false;
        }
        if (member.get().learner() && data.isApplying(client, member.get())) {
            refused = Optional.empty();
        } else if (member.get().learner()) {
            Optional<String> uncompared = data.requireSameHash(client, member.get());
            try (var leader = client.ask(() -> RunningCluster.leader(client))) {
                refused = refusal(client, member.get()).or(() -> uncompared);
                if (refused.isEmpty()) {
                    promote(
                            leader.get().map(client::at).orElse(client),
                            member.get().id());
                }
            }
        }
        return find(client).filter(known -> !known.learner()).isPresent();
    }

    /** A learner that responds cannot cost the quorum, so the others are asked only about one that does not. */
    private Optional<String> refusal(EtcdClient client, Member learner) throws InterruptedException {
        if (data.responds(client, learner)) {
            return Optional.empty();
        }
        ProbeResult seen = ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT);
        if (!(PeerTraffic.addTo(seen, client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state)) {
            return Optional.of("no member reported the state of the cluster");
        }
        QuorumPolicy.Decision promotion = QuorumPolicy.mayPromote(state, learner.id());
        return promotion.allowed()
                ? Optional.empty()
                : Optional.of("the learner is not responding, and " + promotion.reason());
    }

    /**
     * Asks the leader. With authentication, a request to a follower times out: it is forwarded without the user of a client
     * certificate, and before etcd 3.5.28 and 3.6.6 without any user.
     */
    private static void promote(EtcdClient leader, long id) {
        try {
            RunningCluster.send(() -> leader.membership().promote(id));
        } catch (OperatorException e) {
            if (!TRANSIENT.contains(e.failure().refusal())) {
                throw e;
            }
        }
    }

    private void requireAlive() throws InterruptedException {
        Optional<Node> node = newcomer.managed();
        if (node.isPresent() && node.get().state() == State.DEAD) {
            throw OperatorException.of(ExitCode.ERROR, "etcd has exited: " + LogReason.of(node.get()));
        }
    }
}
