package dev.quorate.change.step.member;

import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.util.Optional;

/**
 * Delays a rolling change until the member changed last takes part again: as many voters are healthy as before, and it has
 * applied what any member had applied before.
 *
 * @param before the state of the cluster when the work on {@code member} began
 * @param member the name of the member
 */
public record RollingGate(ClusterState before, String member) {

    public RollingGate {
        before = before.asListed();
    }

    /** How many voters must be healthy before it opens. */
    int voters() {
        boolean wasDown = self(before)
                .filter(MemberState::votes)
                .filter(state -> !state.healthy())
                .isPresent();
        return before.votes().healthy() + (wasDown ? 1 : 0);
    }

    public boolean isOpen(ClusterState now) {
        return now.votes().healthy() >= voters() && hasCaughtUp(now);
    }

    boolean hasCaughtUp(ClusterState now) {
        long known =
                before.members().stream().mapToLong(MoveLeader::applied).max().orElse(0);
        return self(now)
                .filter(state -> state.healthy() && MoveLeader.applied(state) >= known)
                .isPresent();
    }

    /** Finds the member by its id, which stays the same if it is renamed. */
    private Optional<MemberState> self(ClusterState state) {
        return before.listed().stream()
                .filter(known -> known.name().equals(member))
                .flatMap(known ->
                        state.members().stream().filter(each -> each.member().id() == known.id()))
                .findFirst()
                .or(() -> state.members().stream()
                        .filter(each -> each.member().name().equals(member))
                        .findFirst());
    }
}
