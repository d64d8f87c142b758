package dev.quorate.change.runner;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.session.health.ClusterState;
import java.time.Instant;

/** Remembers that the members' data differs, so that later diagnoses do not call the cluster healthy. */
@FunctionalInterface
public interface CorruptionRecorder {

    void record(ClusterDirectory clusterDirectory, ClusterState state, Instant now);
}
