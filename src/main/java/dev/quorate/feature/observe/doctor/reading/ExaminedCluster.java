package dev.quorate.feature.observe.doctor.reading;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.session.health.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known about a running cluster, as input for the checks.
 *
 * @param members in the order of {@code state}
 * @param authentication whether authentication is enabled; empty if unknown
 * @param time when the cluster was examined
 */
public record ExaminedCluster(
        ClusterState state,
        List<MemberReadings> members,
        Optional<Boolean> authentication,
        Instant time,
        DataReadings data,
        HostReadings hosts,
        boolean interruptedRecovery) {

    public ExaminedCluster {
        members = List.copyOf(members);
    }

    /** Names of the members by the version they run. */
    public Map<EtcdVersion, List<String>> versions() {
        return state.versions();
    }
}
