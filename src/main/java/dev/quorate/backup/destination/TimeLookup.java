package dev.quorate.backup.destination;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.kernel.output.Quoting;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Finds the series that has a time. Within a series, times only increase. If the clock was set back, a new series began, and
 * two series can have the same time. It then means the first moment at which the clock showed it.
 */
record TimeLookup(DestinationFiles files, List<Series> series) {

    /** A backup agent that runs has written within this time. */
    private static final Duration MAX_LAG = Duration.ofMinutes(1);

    /** See {@link BackupDestination#at}. */
    RestorePoint at(Instant time) throws InterruptedException {
        int index = series.size() - 1;
        while (index >= 0 && series.get(index).first().saved().isAfter(time)) {
            index--;
        }
        if (index < 0) {
            SnapshotName first = series.getFirst().first();
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s contains nothing from %s; the earliest point is %s"
                            .formatted(
                                    location(),
                                    PointInTime.text(time),
                                    RestorePoint.text(first.revision(), first.saved())),
                    "choose a later time, or --rev " + first.revision());
        }
        Instant earlierEnd = Instant.MIN;
        for (Series earlier : series.subList(0, index)) {
            Instant end = reader(earlier)
                    .end()
                    .map(found -> found.position().complete())
                    .orElse(Instant.MIN);
            if (!end.isBefore(time) && !earlier.first().saved().isAfter(time)) {
                RestorePoint point = new PointFinder(reader(earlier)).at(time);
                if (point.moment().equals(time)) {
                    return point.warning(
                            "the backup agent's clock was set back, so this time occurred twice; the earlier of the"
                                    + " two states is used");
                }
            }
            earlierEnd = end.isAfter(earlierEnd) ? end : earlierEnd;
        }
        return afterClockChange(within(index, time), time, earlierEnd, series.get(index));
    }

    /**
     * @param earlierEnd the last time in the series before that of {@code point}
     * @param own the series of {@code point}
     */
    private RestorePoint afterClockChange(RestorePoint point, Instant time, Instant earlierEnd, Series own) {
        if (!earlierEnd.isBefore(time)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s is ambiguous in %s: the backup agent's clock was set back after it had shown %s"
                            .formatted(PointInTime.text(time), location(), PointInTime.text(earlierEnd)),
                    "if the clock was correct after it was set back, use --rev %d; otherwise choose a revision from snapshot list %s"
                            .formatted(point.revision(), Quoting.of(location())));
        }
        Instant begun = own.first().saved();
        // The ID of a series is later than that of the one before it, so it shows the earlier time even if that series
        // is gone.
        Instant shown = Collections.max(List.of(earlierEnd, own.id()));
        if (shown.isAfter(begun)) {
            return point.warning(
                    "the backup agent's clock was set back from %s to %s; if it was wrong after that, this state is later than the requested time"
                            .formatted(PointInTime.text(shown), PointInTime.text(begun)));
        }
        return point;
    }

    private RestorePoint within(int index, Instant time) throws InterruptedException {
        PointFinder finder = new PointFinder(reader(series.get(index)));
        RestorePoint point = finder.at(time);
        if (point.moment().equals(time) || !finder.reachedEnd()) {
            return point;
        }
        if (index == series.size() - 1) {
            String end =
                    "the backup ends at " + PointInTime.text(point.moment()) + ", which is before the requested time";
            return point.moment().plus(MAX_LAG).isAfter(time)
                    ? point.warning(end)
                    : point.refused(
                            end,
                            "to use the end of the backup, specify --rev " + point.revision() + " instead of --at");
        }
        SnapshotName after = series.get(index + 1).first();
        throw OperatorException.of(
                ExitCode.ERROR,
                "%s has a gap at %s; the last point before the gap is %s, and the first point after it is %s"
                        .formatted(
                                location(),
                                PointInTime.text(time),
                                point.text(),
                                RestorePoint.text(after.revision(), after.saved())),
                "choose one of these points: --at %s or --at %s".formatted(point.moment(), after.saved()));
    }

    private SeriesReader reader(Series one) {
        return new SeriesReader(files, one);
    }

    private String location() {
        return files.storage().location("");
    }
}
