package dev.quorate.feature.observe.top;

import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.Optional;

/**
 * Counts the elections that were won while it is shown the state of a cluster. Each one begins a new term, even if it
 * confirms the leader.
 */
final class LeaderChanges {

    private long electedIn;
    private int count;

    /** @return how many there were since the first call */
    int count(ClusterState state) {
        Optional<Long> term = state.leader().flatMap(MemberState::status).map(status -> status.raftTerm());
        if (term.isPresent() && term.get() > electedIn) {
            count += electedIn == 0 ? 0 : 1;
            electedIn = term.get();
        }
        return count;
    }
}
