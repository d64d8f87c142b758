package dev.quorate.change.backup;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.DurationText;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.kernel.output.Tree;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far the continuous backup in a place is.
 *
 * @param position empty if it cannot be read
 * @param lag the time since it last had all changes
 * @param problem why the operator cannot rely on it; empty if it works
 */
public record BackupProgress(String place, Optional<BackupPosition> position, Duration lag, Optional<String> problem) {

    /** Reads the end of the backup in {@code place}. A place that cannot be read is a problem, not a failure. */
    static BackupProgress of(ContinuousBackups backups, String place, Clock clock) throws InterruptedException {
        try {
            return backups.quickly(place, opened -> of(opened, place, clock.instant()));
        } catch (OperatorException e) {
            return unreadable(place, e.failure().what());
        }
    }

    private static BackupProgress of(BackupPlace opened, String place, Instant asked) throws InterruptedException {
        Optional<SeriesEnd> end = opened.end();
        if (end.isEmpty()) {
            return unreadable(place, "it has no change file that can be read");
        }
        Duration lag = Duration.between(end.get().position().complete(), asked);
        Optional<String> problem = end.get()
                .problem()
                .or(() -> stopped(end.get(), lag, FollowerPace.in(place)))
                .or(() -> opened.newest()
                        .filter(series -> !series.reachesItsEnd())
                        .map(_ -> "its newest snapshot or a change file after it is missing"));
        return new BackupProgress(place, end.map(SeriesEnd::position), lag.isNegative() ? Duration.ZERO : lag, problem);
    }

    private static BackupProgress unreadable(String place, String reason) {
        return new BackupProgress(place, Optional.empty(), Duration.ZERO, Optional.of("cannot be checked: " + reason));
    }

    private static Optional<String> stopped(SeriesEnd end, Duration lag, FollowerPace pace) {
        if (end.stopped()) {
            return Optional.of("the follower was stopped");
        }
        return lag.compareTo(pace.silence()) > 0
                ? Optional.of("the follower has stopped or cannot keep up")
                : Optional.empty();
    }

    /** One line for the operator. */
    public String text() {
        return "continuous backup in " + place + ": "
                + Stream.concat(
                                problem.stream(),
                                position
                                        .map(saved -> "complete until %s ago, revision %d"
                                                .formatted(DurationText.rough(lag), saved.revision()))
                                        .stream())
                        .collect(Collectors.joining("; "));
    }

    public Tree tree() {
        Tree.Builder fields = Tree.fields().put("place", place);
        position.ifPresent(saved -> fields.put("revision", saved.revision()).put("lag_seconds", lag.toSeconds()));
        problem.ifPresent(text -> fields.put("problem", text));
        return fields.build();
    }

    /** @throws OperatorException if it has a problem */
    public void requireWorking() {
        if (problem.isPresent()) {
            throw OperatorException.of(
                    ExitCode.ERROR, "the continuous backup does not work: " + problem.get(), remedy());
        }
    }

    /** What to do about its problem. */
    public String remedy() {
        return "run snapshot follow or snapshot schedule --continuous again; if it has ended for good: snapshot follow --forget "
                + Quoting.of(place);
    }
}
