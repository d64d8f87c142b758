package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.node.Node;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.Optional;

/**
 * How far a learner has copied the leader's database.
 *
 * @param copied bytes on the learner's disk
 * @param total bytes of the leader's database
 */
record CatchUp(long copied, long total) {

    /** Empty if the cluster has no leader now, or the learner has written nothing yet. */
    static Optional<CatchUp> of(Node learner, ClusterState state) throws InterruptedException {
        String size = learner.run(ShellCommand.reads("du", "-sk", learner.data().resolve("snap"))
                        .unremembered())
                .text()
                .split("\\s", 2)[0];
        return state.leader()
                .flatMap(MemberState::status)
                .filter(_ -> size.matches("\\d{1,15}"))
                .map(leader -> new CatchUp(Long.parseLong(size) * 1024, leader.dbSize()));
    }

    /** With the time that is left at the speed since {@code earlier}, which was {@code elapsed} ago. */
    String text(CatchUp earlier, Duration elapsed) {
        if (copied >= total) {
            return "data copied, applying the latest writes";
        }
        String part = "%d%% of the data copied".formatted(copied * 100 / total);
        long gained = copied - earlier.copied;
        return gained <= 0
                ? part
                : "%s, about %d s left"
                        .formatted(part, Math.ceilDiv((total - copied) * elapsed.toMillis(), gained * 1000));
    }
}
