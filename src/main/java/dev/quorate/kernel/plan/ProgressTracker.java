package dev.quorate.kernel.plan;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tracks the steps that are running. Reports them once one has taken ten seconds, and again each time that duration has
 * doubled; every ten seconds if a step knows its progress.
 */
final class ProgressTracker {

    static final Duration LONG = Duration.ofSeconds(10);

    private final PlanDetail detail;
    private final Clock clock;
    private final Map<Step, Instant> since = new LinkedHashMap<>();
    private Duration next = LONG;

    ProgressTracker(PlanDetail detail, Clock clock) {
        this.detail = detail;
        this.clock = clock;
    }

    synchronized void began(Step step) {
        if (since.isEmpty()) {
            next = LONG;
        }
        since.put(step, clock.instant());
    }

    synchronized void ended(Step step) {
        since.remove(step);
    }

    /** The running steps and the longest duration, if a report is due. */
    synchronized Optional<String> due() {
        Instant now = clock.instant();
        Duration maxDuration = since.values().stream()
                .map(began -> Duration.between(began, now))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        if (maxDuration.compareTo(next) < 0) {
            return Optional.empty();
        }
        String progress = since.keySet().stream()
                .flatMap(step -> step.progress().stream())
                .map(text -> ", " + text)
                .collect(Collectors.joining());
        next = progress.isEmpty() ? maxDuration.multipliedBy(2) : maxDuration.plus(LONG);
        return Optional.of(
                "%s: running for %d s%s".formatted(detail.describe(since.keySet()), maxDuration.toSeconds(), progress));
    }
}
