package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import java.time.Duration;
import java.util.Optional;

/**
 * The time for which a cluster must keep its leader and its healthy voters after a restart. It starts again if either
 * changes.
 *
 * @param voters how many voters must be healthy
 */
record SoakTime(RunningCluster cluster, EtcdClient client, int voters) {

    /** @throws OperatorException if the cluster does not settle within {@code time} plus the timeout for a member */
    void pass(Duration time) throws InterruptedException {
        if (time.isZero()) {
            return;
        }
        Polling polling = cluster.polling();
        Polling longer = new Polling(polling.pause(), polling.limit().plus(time), polling.interval());
        Settling settling = new Settling(time, polling.interval());
        if (!longer.until(settling)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the member was restarted, but the cluster is not stable: %s within the last %d s"
                            .formatted(settling.complaint, longer.limit().toSeconds()),
                    "run 'status' to check the members, and wait until the leader stops changing");
        }
    }

    /** Holds once nothing has changed for long enough. */
    private final class Settling implements Polling.Condition {

        private final Duration time;
        private final Duration interval;
        private Optional<Long> leader = Optional.empty();
        private Duration quiet = Duration.ZERO;
        private String complaint = "there was no leader";

        Settling(Duration time, Duration interval) {
            this.time = time;
            this.interval = interval;
        }

        @Override
        public boolean holds() throws InterruptedException {
            Sleeper pause = cluster.polling().pause();
            long begun = pause.nanoTime();
            Optional<Long> now = leader();
            boolean same = now.isPresent() && now.equals(leader);
            if (!same && now.isPresent() && leader.isPresent()) {
                complaint = "the leader changed";
            }
            quiet = same ? quiet.plus(interval).plusNanos(pause.nanoTime() - begun) : Duration.ZERO;
            leader = now.or(() -> leader);
            return quiet.compareTo(time) >= 0;
        }

        /** The id of the leader; empty unless enough voters are healthy. */
        private Optional<Long> leader() throws InterruptedException {
            if (!(ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state)) {
                complaint = "no member responded";
                return Optional.empty();
            }
            if (state.votes().healthy() < voters) {
                complaint = "only %d of %d voting members were healthy"
                        .formatted(state.votes().healthy(), state.votes().voters());
                return Optional.empty();
            }
            return state.leader().map(member -> member.member().id());
        }
    }
}
