package dev.quorate.feature.rescue.backups;

import dev.quorate.testing.etcd.GeneratedHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** Every state that jetcd has read from the cluster, and until when the cluster had it. A restore continues an earlier state. */
final class Timeline {

    /**
     * @param digest of all keys with their values, revisions, versions and leases
     * @param previous the state that it was made from
     */
    record State(long revision, int digest, Optional<State> previous) {

        /** Whether the history up to this state has {@code digests}, by their revisions. */
        boolean ends(NavigableMap<Long, Integer> digests) {
            Optional<State> state = Optional.of(this);
            for (var each : digests.descendingMap().entrySet()) {
                if (state.filter(found -> found.is(each.getKey(), each.getValue()))
                        .isEmpty()) {
                    return false;
                }
                state = state.get().previous();
            }
            return true;
        }

        boolean is(long otherRevision, int otherDigest) {
            return revision == otherRevision && digest == otherDigest;
        }
    }

    /** The cluster did not have {@code state} before {@code from}, and may have had it until {@code until}. */
    record Period(State state, Instant from, Instant until) {}

    private final List<Period> periods = new ArrayList<>();

    /** @param begun when the request was sent that may have changed the cluster */
    void add(GeneratedHistory.State read, Instant begun) {
        Optional<State> previous = periods.isEmpty() ? Optional.empty() : Optional.of(current());
        if (previous.filter(state -> state.revision() == read.revision()).isEmpty()) {
            begin(new State(read.revision(), read.keys().hashCode(), previous), begun);
        }
    }

    /** The cluster has been given earlier data. */
    void restored(GeneratedHistory.State read, Instant begun) {
        List<Period> same = having(read.revision(), read.keys().hashCode());
        BackupRules.require(1, !same.isEmpty(), "the restored revision " + read.revision() + " never existed");
        begin(same.getFirst().state(), begun);
    }

    /** The cluster has been given the keys of {@code earlier}, at a revision that it never had. */
    void raised(State earlier, GeneratedHistory.State read, Instant begun) {
        BackupRules.require(1, read.keys().hashCode() == earlier.digest(), "the restore has changed the keys");
        begin(new State(read.revision(), earlier.digest(), Optional.empty()), begun);
    }

    private void begin(State state, Instant begun) {
        if (!periods.isEmpty()) {
            Period last = periods.removeLast();
            periods.add(new Period(last.state(), last.from(), Instant.now()));
        }
        periods.add(new Period(state, begun, Instant.MAX));
    }

    State current() {
        return periods.getLast().state();
    }

    List<Period> periods() {
        return periods;
    }

    List<Period> having(long revision, int digest) {
        return periods.stream()
                .filter(period -> period.state().is(revision, digest))
                .toList();
    }
}
