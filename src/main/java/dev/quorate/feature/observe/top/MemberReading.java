package dev.quorate.feature.observe.top;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.session.health.MemberQuotas;
import dev.quorate.session.health.MemberState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What is known about one member at the moment. Values that it did not report are empty.
 *
 * @param newestIndex the highest raft index of any member
 * @param certificateLeft how long its server certificate is still valid; negative if it has expired
 * @param latencies of its last status calls, oldest first; empty where it did not answer
 */
record MemberReading(
        MemberState state,
        Optional<RecentMetrics> metrics,
        long newestIndex,
        Optional<Duration> certificateLeft,
        List<Optional<Duration>> latencies) {

    Optional<EndpointStatus> status() {
        return state.status();
    }

    /** How many raft entries it has received fewer than another member. */
    Optional<Long> lag() {
        return status().map(status -> newestIndex - status.raftIndex());
    }

    /** How many raft entries it has received but not yet applied. */
    Optional<Long> unapplied() {
        return status().map(status -> Math.max(0, status.raftIndex() - status.raftAppliedIndex()));
    }

    /** Maximum size of its database in bytes. */
    Optional<Long> quota() {
        return status().flatMap(_ -> MemberQuotas.of(state, metrics.map(RecentMetrics::now)));
    }

    /** The part of the quota that the database takes, from 0 to 1. */
    Optional<Double> full() {
        return share(status().map(EndpointStatus::dbSize));
    }

    /** The part of the quota that is really in use, from 0 to 1. */
    Optional<Double> inUse() {
        return share(status().map(EndpointStatus::dbSizeInUse));
    }

    private Optional<Double> share(Optional<Long> bytes) {
        return bytes.flatMap(size -> quota().map(quota -> size / (double) quota));
    }
}
