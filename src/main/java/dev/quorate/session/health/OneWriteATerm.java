package dev.quorate.session.health;

import dev.quorate.adapter.etcd.EtcdClient;
import java.util.List;
import java.util.Optional;

/**
 * The {@link WriteProbe} for a caller that looks again and again. Each try adds an entry to the cluster's log, so a leader that has
 * completed one is not tried again in its term.
 */
public final class OneWriteATerm {

    private List<Long> completed = List.of();

    /** {@code probed}, marked if its writes hang. */
    public ProbeResult addTo(ProbeResult probed, EtcdClient client) throws InterruptedException {
        if (!(probed instanceof ClusterState state)) {
            return probed;
        }
        List<Long> term = WriteProbe.leaderToTry(state)
                .flatMap(MemberState::status)
                .map(leader -> List.of(state.clusterId(), leader.raftTerm()))
                .orElse(List.of());
        if (term.isEmpty() || term.equals(completed)) {
            return probed;
        }
        Optional<ProbeResult> tried = WriteProbe.addTo(state, client);
        boolean written = tried.isPresent() && !(tried.get() instanceof ClusterState found && found.writesHang());
        completed = written ? term : List.of();
        return tried.orElse(probed);
    }
}
