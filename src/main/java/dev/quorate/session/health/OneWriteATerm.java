package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdClient;
import java.util.List;

/**
 * The {@link WriteProbe} for a caller that looks again and again. Each try adds an entry to the cluster's log, so a leader that has
 * completed one is not tried again in its term.
 */
final class OneWriteATerm {

    private List<Long> completed = List.of();

    /** {@code look}, marked if its writes hang. */
    ProbeResult addTo(ProbeResult look, EtcdClient client) throws InterruptedException {
        if (!(look instanceof ClusterState state)) {
            return look;
        }
        List<Long> term = WriteProbe.leaderToTry(state)
                .flatMap(MemberState::status)
                .map(leader -> List.of(state.clusterId(), leader.raftTerm()))
                .orElse(List.of());
        if (term.isEmpty() || term.equals(completed)) {
            return look;
        }
        ProbeResult tried = WriteProbe.addTo(state, client);
        completed = tried instanceof ClusterState found && found.writesHang() ? List.of() : term;
        return tried;
    }
}
