package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EndpointStatus;
import java.util.Comparator;
import java.util.List;

/**
 * A member that a snapshot can be taken from.
 *
 * @param name of the member; empty if unknown
 * @param alarmed whether it has raised an alarm
 */
record SnapshotSource(Endpoint endpoint, String name, EndpointStatus status, boolean alarmed) {

    /** How many raft entries a healthy follower may lag behind. One that lags further would give an outdated snapshot. */
    private static final long DEFAULT_LAG = 1_000;

    /**
     * Sorts the best source first: a healthy follower that is up to date. The leader comes later, because it has the most
     * work.
     */
    static List<SnapshotSource> ranked(List<SnapshotSource> sources) {
        long newest = sources.stream().mapToLong(SnapshotSource::index).max().orElse(0);
        return sources.stream()
                .sorted(Comparator.comparing(SnapshotSource::alarmed)
                        .thenComparing(source -> source.status.leader() == 0)
                        .thenComparing(source -> newest - source.index() > DEFAULT_LAG)
                        .thenComparing(source -> source.status.learner())
                        .thenComparing(SnapshotSource::leads)
                        .thenComparing(
                                Comparator.comparingLong(SnapshotSource::index).reversed()))
                .toList();
    }

    private long index() {
        return status.raftAppliedIndex();
    }

    private boolean leads() {
        return status.leader() == status.header().memberId();
    }

    /** Its name, endpoint and role: {@code etcd2 (https://10.0.0.2:2379), a follower}. */
    String described() {
        String who = name.isEmpty() ? endpoint.text() : name + " (" + endpoint + ")";
        return who + ", " + role();
    }

    private String role() {
        if (leads()) {
            return "the leader";
        }
        return status.learner() ? "a learner" : "a follower";
    }
}
