package dev.quorate.feature.admin.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Member;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.change.step.member.JoinedData;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.Connections;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.PeerTraffic;
import java.time.Duration;
import java.util.Optional;

/** The promotion of one learner by {@code member promote}, with the checks that etcd lacks. */
final class Promotion {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Connections connections;
    private final long id;
    private final boolean asEtcdctl;
    private Optional<Learner> learner = Optional.empty();

    private record Learner(Member member, JoinedData data, EtcdClient leader) {}

    /** @param asEtcdctl whether a learner that cannot be compared is promoted all the same */
    Promotion(Connections connections, long id, boolean asEtcdctl) {
        this.asEtcdctl = asEtcdctl;
        this.connections = connections;
        this.id = id;
    }

    /**
     * Returns the client to send the promotion with: that of the leader, if there is a choice. With authentication, a follower may
     * forward the request without its user, so that it times out.
     *
     * @throws OperatorException if the promotion would cost the quorum, or the learner has other data
     */
    EtcdClient check(Invocation invocation) throws InterruptedException {
        EtcdClient client = connections.client();
        VoteGuard guard = new VoteGuard(connections);
        Optional<ClusterState> probed = guard.probed();
        if (probed.isEmpty()
                || !(PeerTraffic.addTo(probed.get(), client, RunningCluster.PROBE_TIMEOUT)
                        instanceof ClusterState state)) {
            return client;
        }
        EtcdClient leader = state.leader()
                .filter(MemberState::healthy)
                .flatMap(MemberState::endpoint)
                .map(client::at)
                .orElse(client);
        // etcd itself refuses a voter, and a learner that has never started.
        Optional<MemberState> found = state.members().stream()
                .filter(each -> each.member().id() == id
                        && !each.votes()
                        && each.member().started())
                .findFirst();
        if (found.isPresent()) {
            if (found.get().status().isPresent() || !asEtcdctl) {
                compareBefore(found.get(), leader);
            }
            guard.beforePromoting(invocation, found.get(), state);
        }
        return leader;
    }

    /** Whether one that is still applying is close enough is for etcd to decide. */
    private void compareBefore(MemberState found, EtcdClient leader) throws InterruptedException {
        var data = new JoinedData(found.name(), found.endpoint().stream().toList());
        if (!data.isApplying(leader, found.member())) {
            data.requireSameHash(leader, found.member()).ifPresent(why -> {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        "%s was not promoted: %s".formatted(found.name(), why),
                        Hint.fix("start the learner, or add an endpoint at which this machine reaches it")
                                .thenRepeat());
            });
        }
        learner = Optional.of(new Learner(found.member(), data, leader));
    }

    /** @throws OperatorException if the data could not be compared before the promotion, and is not found to be the same now */
    void compare(Invocation invocation, JoinedData.Removal removal) throws InterruptedException {
        if (learner.isEmpty() || invocation.dryRun()) {
            return;
        }
        var polling = new Polling(Sleeper.real(), RunningCluster.PROBE_TIMEOUT, POLL_INTERVAL);
        Learner promoted = learner.get();
        promoted.data().afterPromotion(promoted.leader(), promoted.member(), polling, removal);
    }
}
