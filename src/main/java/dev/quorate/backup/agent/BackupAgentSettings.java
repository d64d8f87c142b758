package dev.quorate.backup.agent;

import dev.quorate.backup.destination.RetainedSpan;
import dev.quorate.backup.snapshot.Retention;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** @param every the time between two snapshots */
public record BackupAgentSettings(Duration every, Retention retention, boolean compress) {
    private static final Duration MAX_SPAN = Duration.ofDays(36_500);

    /** The time that the kept snapshots would cover at their regular interval. Additional snapshots do not shorten it. */
    RetainedSpan span() {
        boolean endless = MAX_SPAN.dividedBy(retention.newest()).compareTo(every) < 0;
        Duration regular = endless ? MAX_SPAN : every.multipliedBy(retention.newest());
        return new RetainedSpan(Collections.max(List.of(regular, retention.age())), every);
    }
}
