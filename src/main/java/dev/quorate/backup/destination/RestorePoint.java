package dev.quorate.backup.destination;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A state of a cluster that a destination can restore.
 *
 * @param series the one that has it
 * @param clusterId 0 if unknown
 * @param cluster its name; empty if unknown
 * @param moment a time at which the cluster had this revision
 * @param warnings for the operator: why it may not be the state that was asked for
 * @param refusal why it must not be used as the state that was asked for
 */
public record RestorePoint(
        Instant series,
        long clusterId,
        String cluster,
        long revision,
        Instant moment,
        List<String> warnings,
        Optional<Failure> refusal) {

    public RestorePoint(
            Instant series, long clusterId, String cluster, long revision, Instant moment, List<String> warnings) {
        this(series, clusterId, cluster, revision, moment, warnings, Optional.empty());
    }

    /** @throws OperatorException if it has a {@link #refusal} */
    public RestorePoint requireCertain() {
        if (refusal.isPresent()) {
            throw new OperatorException(refusal.get());
        }
        return this;
    }

    /** An earlier refusal stays. */
    RestorePoint refused(String what, String hint) {
        return new RestorePoint(
                series,
                clusterId,
                cluster,
                revision,
                moment,
                warnings,
                refusal.or(() -> Optional.of(new Failure(what, hint, ExitCode.ERROR))));
    }

    /** {@code revision 1200, as of 2026-03-01 10:42:00 UTC}. */
    public String text() {
        return text(revision, moment);
    }

    /** A name for the snapshot of this point. */
    public String fileName() {
        return "revision-" + revision + "-" + NameTime.text(moment) + ".db";
    }

    static String text(long revision, Instant moment) {
        return "revision " + revision + ", as of " + PointInTime.text(moment);
    }

    RestorePoint warning(String warning) {
        return new RestorePoint(
                series,
                clusterId,
                cluster,
                revision,
                moment,
                Stream.concat(warnings.stream(), Stream.of(warning)).toList(),
                refusal);
    }

    /** The failure for a point that cannot be had, because of {@code problem} after {@code revision}. */
    static OperatorException brokenAfter(String problem, long revision, Instant moment) {
        return OperatorException.of(
                ExitCode.ERROR,
                problem + "; the latest point that can be restored before it is " + text(revision, moment),
                "restore that file from a copy, or select that point with --rev " + revision);
    }
}
