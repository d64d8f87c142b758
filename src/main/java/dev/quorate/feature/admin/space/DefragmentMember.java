package dev.quorate.feature.admin.space;

import dev.quorate.adapter.etcd.Advisories;
import dev.quorate.adapter.etcd.Advisory;
import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdSettings.Timeouts;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.change.step.member.MoveLeader;
import dev.quorate.change.step.member.QuorumPolicy;
import dev.quorate.change.step.member.RollingGate;
import dev.quorate.change.step.member.StopGuard;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Defragments the database of one member, which returns its free space to the file system. The other members keep serving.
 * The leader comes last, and transfers leadership first.
 */
final class DefragmentMember implements Step {

    static final String TITLE = "defragment";

    private static final String COMMAND = "defrag";

    /** Time limit for one member. It does not respond until it is done, which takes long for a large database. */
    private static final Duration TIMEOUT = Duration.ofHours(6);

    private static final int LEADERS_TURN = 1;

    private final String member;
    private final RunningCluster cluster;
    private final DefragPolicy policy;
    private final BooleanSupplier compacted;
    private final boolean followsCompaction;
    private Optional<String> done = Optional.empty();
    private Optional<MemberSpace> inspected = Optional.empty();

    /** @param compacted whether the free space is final, because no compaction is still to run before this step */
    DefragmentMember(String member, RunningCluster cluster, DefragPolicy policy, BooleanSupplier compacted) {
        this.member = member;
        this.cluster = cluster;
        this.policy = policy;
        this.compacted = compacted;
        this.followsCompaction = !compacted.getAsBoolean();
    }

    @Override
    public StepLabel label() {
        return new StepLabel(TITLE, member);
    }

    @Override
    public int turn() throws InterruptedException {
        return self(cluster.probe()).filter(this::leads).isPresent() ? LEADERS_TURN : 0;
    }

    private boolean leads(MemberState state) {
        return state.role() == Role.LEADER;
    }

    @Override
    public StepState inspect() throws InterruptedException {
        return done.isPresent() ? StepState.done(done.get()) : judge(cluster.withVotes(cluster.probe()));
    }

    private StepState judge(ClusterState state) throws InterruptedException {
        Optional<MemberState> self = self(state);
        Optional<MemberSpace> space = self.flatMap(found -> MemberSpace.of(found, policy.quotas()));
        if (self.isEmpty() || space.isEmpty()) {
            return StepState.blocked(
                    self.flatMap(MemberState::failure)
                            .map(failure -> failure.what())
                            .orElse("the member is no longer in the cluster"),
                    "run 'status' to see the members");
        }
        if (compacted.getAsBoolean() && !policy.rule().holds(space.get())) {
            return StepState.done(space.get().text());
        }
        Optional<Long> disk = policy.disk().of(member);
        Optional<StepState> obstacle = obstacle(state, self.get())
                .or(() -> disk.filter(free -> free < space.get().used()).map(free -> noRoom(space.get(), free)));
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        inspected = space;
        List<Change> changes = changes(state, self.get());
        return compacted.getAsBoolean()
                ? StepState.needed(space.get().text() + "; will take " + about(space.get()) + disk(disk), changes)
                : new StepState.UnknownUntil(CompactHistory.TITLE, "the history has not been compacted", "", changes);
    }

    /** The sizes that the last inspection has found. */
    Optional<String> forecast() {
        return inspected.map(space -> "%s: %s -> about %s, in %s"
                .formatted(
                        member, MemberSpace.sizeText(space.size()), MemberSpace.sizeText(space.used()), about(space)));
    }

    private static String about(MemberSpace space) {
        return "about %d s".formatted(space.estimate().toSeconds());
    }

    private static String disk(Optional<Long> free) {
        return free.map(bytes -> "; its disk has " + MemberSpace.sizeText(bytes) + " free")
                .orElse("");
    }

    private StepState noRoom(MemberSpace space, long free) {
        return StepState.blocked(
                "the new database file needs %s in addition to the old file, but the disk has only %s free"
                        .formatted(MemberSpace.sizeText(space.used()), MemberSpace.sizeText(free)),
                "free some disk space on " + member);
    }

    private Optional<StepState> obstacle(ClusterState state, MemberState self) {
        QuorumPolicy.Decision stop = QuorumPolicy.mayStop(state, member);
        if (!stop.allowed() && state.votes().voters() > 1 && !policy.outage()) {
            return Optional.of(stop.refusalOfOutage("the member does not respond while it is being defragmented"));
        }
        Optional<Advisory> corrupting = advisories(self).stream()
                .filter(advisory -> advisory.severity() == Advisory.Severity.NEVER_RUN)
                .findFirst();
        if (corrupting.isPresent() && !policy.force()) {
            return Optional.of(StepState.blocked(
                    "defragmentation can corrupt data in etcd %s: %s"
                            .formatted(version(self), corrupting.get().text()),
                    "upgrade etcd first, or add --force if you have a verified snapshot"));
        }
        return Optional.empty();
    }

    private List<Change> changes(ClusterState state, MemberState self) {
        List<Change> changes = new ArrayList<>();
        if (leads(self)) {
            MoveLeader.change(state, self.member().name()).ifPresent(changes::add);
        }
        if (state.votes().voters() == 1) {
            changes.add(new Change.WarningChange(
                    "the cluster has only one member, so it is unavailable during defragmentation"));
        }
        advisories(self).forEach(advisory -> changes.add(new Change.WarningChange(advisory.text())));
        return changes;
    }

    private static List<Advisory> advisories(MemberState self) {
        return EtcdVersion.parse(version(self))
                .map(version -> Advisories.known().concerning(List.of(version)).stream()
                        .filter(advisory -> advisory.isBroughtAboutBy(COMMAND))
                        .toList())
                .orElse(List.of());
    }

    private static String version(MemberState self) {
        return self.status().map(EndpointStatus::version).orElse("");
    }

    private Optional<MemberState> self(ClusterState state) {
        return state.members().stream()
                .filter(each -> each.name().equals(member))
                .findFirst();
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            var guard = new StopGuard(cluster, () -> Optional.of(count(client)));
            guard.check().pass();
            MemberState self = guard.counted().flatMap(this::self).orElseThrow();
            Endpoint endpoint = self.endpoint().orElseThrow();
            defragment(endpoint, guard.check());
            ClusterState before = guard.counted().orElseThrow();
            await(client, before);
            long size = client.maintenance().status(endpoint).dbSize();
            long former = self.status().map(EndpointStatus::dbSize).orElse(size);
            done = Optional.of("database size is now %s (was %s)"
                    .formatted(MemberSpace.sizeText(size), MemberSpace.sizeText(former)));
        }
    }

    /** Also moves the leadership away. */
    private ClusterState count(EtcdClient client) throws InterruptedException {
        ClusterState state = cluster.afterElection(client);
        if (judge(state) instanceof StepState.Blocked refusal) {
            throw refusal.failure();
        }
        MoveLeader.handOver(client, state, self(state).orElseThrow().member().name());
        return state;
    }

    private void defragment(Endpoint endpoint, RecentCheck check) throws InterruptedException {
        Timeouts timeouts = new Timeouts(cluster.settings().timeouts().dial(), TIMEOUT);
        try (EtcdClient longTimeoutClient =
                cluster.clients().connect(cluster.settings().withTimeouts(timeouts))) {
            check.before(() -> longTimeoutClient.maintenance().defragment(endpoint));
        }
    }

    private void await(EtcdClient client, ClusterState before) throws InterruptedException {
        RollingGate gate = new RollingGate(before, member);
        boolean healthy = cluster.polling()
                .until(() -> ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState now
                        && gate.isOpen(now));
        if (!healthy) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    ("the member was defragmented, but did not catch up within %d s; the other members were not"
                                    + " changed")
                            .formatted(cluster.polling().limit().toSeconds()),
                    "run 'status' to see how far the member lags");
        }
    }

    /** After a compaction, the command reports one size for all members. */
    @Override
    public List<String> details() {
        return followsCompaction ? notes() : List.of();
    }

    @Override
    public List<String> notes() {
        return done.stream().toList();
    }
}
