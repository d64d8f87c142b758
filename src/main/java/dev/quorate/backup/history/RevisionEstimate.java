package dev.quorate.backup.history;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * The revision of a cluster at {@code time}, as far as sightings tell it.
 *
 * @param last the last sighting by then
 * @param highest the revision was at most this one
 */
record RevisionEstimate(Instant time, RevisionBounds last, long highest) {

    /** A snapshot gets its time when it is complete, so it can seem to be later than higher revisions. */
    private static final Duration MAX_SAVE_TIME = Duration.ofMinutes(10);

    /**
     * @param present the last sighting of the cluster whose history is read
     * @throws OperatorException if no sighting is early enough, or if the cluster has lost the revision since
     */
    static RevisionEstimate of(Instant time, List<RevisionBounds> sightings, RevisionBounds present) {
        RevisionBounds last = sightings.stream()
                .filter(seen -> !seen.from().isAfter(time))
                .max(Comparator.comparing(RevisionBounds::from).thenComparingLong(RevisionBounds::revision))
                .orElseThrow(() -> unknown(time, sightings));
        Instant clearlyLater = last.from().plus(MAX_SAVE_TIME);
        if (present.revision() < last.revision()
                || sightings.stream()
                        .anyMatch(seen -> seen.until().isAfter(clearlyLater) && seen.revision() < last.revision())) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "the cluster had revision %d at %s, but has lost that revision since then"
                            .formatted(last.revision(), PointInTime.text(last.from())),
                    "read the keys from a snapshot; run 'snapshot list' to see the snapshots");
        }
        long highest = sightings.stream()
                .filter(seen -> !seen.until().isBefore(time))
                .mapToLong(RevisionBounds::highest)
                .reduce(present.revision(), Math::min);
        return new RevisionEstimate(time, last, Math.max(highest, last.revision()));
    }

    private static OperatorException unknown(Instant time, List<RevisionBounds> sightings) {
        String known = sightings.stream()
                .min(Comparator.comparing(RevisionBounds::from))
                .map(first -> "the earliest revision that this machine has seen is %d, at %s"
                        .formatted(
                                first.revision(), PointInTime.text(first.from().plusMillis(999))))
                .orElse("this machine has not seen an earlier revision of this cluster");
        return OperatorException.of(
                ExitCode.MISSING,
                "cannot determine the revision at %s: etcd does not record times, and %s"
                        .formatted(PointInTime.text(time), known),
                "use --rev instead; 'kv history' lists revisions, and 'snapshot follow' records the times"
                        + " of future revisions");
    }

    long revision() {
        return last.revision();
    }

    boolean isExact() {
        return highest == revision();
    }

    /** For the operator, if it is exact or the later revisions do not matter. */
    String text() {
        return "%s: revision %d (%s)"
                .formatted(PointInTime.text(time), revision(), isExact() ? "exact" : "exact for these keys");
    }

    /** The failure if it is not exact. {@code more} continues its sentence. */
    OperatorException refusal(String more) {
        String undated = highest == revision() + 1
                ? "revision " + highest + " was"
                : "revisions %d to %d were".formatted(revision() + 1, highest);
        return OperatorException.of(
                ExitCode.MISSING,
                "cannot determine whether %s written before or after %s%s"
                        .formatted(undated, PointInTime.text(time), more),
                ("instead of --at, use --rev with the last revision to keep, from %d (this machine saw it at %s) to %d;"
                                + " 'snapshot follow' records the times of future revisions")
                        .formatted(revision(), PointInTime.text(last.from()), highest));
    }
}
