package dev.quorate.feature.admin.space;

import dev.quorate.kernel.output.ByteSize;
import dev.quorate.session.health.SizeLog;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How fast the largest database grows, computed from two entries of the size log.
 *
 * @param since the earlier entry
 * @param now the later entry
 */
record Growth(SizeLog.Entry since, SizeLog.Entry now) {

    /** Minimum time between the entries: a shorter one says little about the growth per day. */
    private static final Duration MIN_DURATION = Duration.ofMinutes(10);

    private static final Duration MAX_DURATION = Duration.ofDays(7);
    private static final Duration DAY = Duration.ofDays(1);

    /** The growth within the last seven days; empty if the entries span less than ten minutes. */
    static Optional<Growth> of(List<SizeLog.Entry> entries) {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        SizeLog.Entry last = entries.getLast();
        return entries.stream()
                .filter(entry -> !entry.time().isBefore(last.time().minus(MAX_DURATION)))
                .findFirst()
                .map(first -> new Growth(first, last))
                .filter(growth -> growth.span().compareTo(MIN_DURATION) >= 0);
    }

    private Duration span() {
        return Duration.between(since.time(), now.time());
    }

    /** How many bytes in use are added per day; negative if data is removed. */
    long bytesPerDay() {
        return perDay(now.inUse() - since.inUse());
    }

    long revisionsPerDay() {
        return perDay(now.revision() - since.revision());
    }

    private long perDay(long gained) {
        return Math.round((double) gained * DAY.toSeconds() / span().toSeconds());
    }

    String text() {
        long bytes = bytesPerDay();
        if (bytes < 0) {
            // A compaction frees space at once, so this is no rate.
            return "the database uses %s less than at %s"
                    .formatted(ByteSize.text(since.inUse() - now.inUse()), since.time());
        }
        return "the database grows by %s and gains %,d revisions per day, measured since %s"
                .formatted(ByteSize.text(bytes), revisionsPerDay(), since.time());
    }
}
