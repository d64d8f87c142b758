package dev.quorate.console.jobs;

import dev.quorate.base.job.JobProgress;
import dev.quorate.base.time.GoDuration;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A job at one moment.
 *
 * @param line without secrets
 * @param exitStatus empty until it has ended
 */
public record JobStatus(
        int number,
        String cluster,
        String line,
        State state,
        Duration elapsed,
        Optional<JobProgress> progress,
        Optional<Integer> exitStatus) {

    public enum State {
        RUNNING,
        /** It waits for an answer of the operator. */
        ASKING,
        STOPPING,
        DONE,
        FAILED,
        /** It has ended at a point from which its change can be continued, as an operator has intended. */
        PAUSED,
        STOPPED;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One line for the operator: {@code [1] running (12s): defrag (33%, about 20s left, defragment on etcd2)}. */
    public String summary() {
        String details = details();
        return "[%d] %s (%s): %s%s"
                .formatted(number, state, seconds(elapsed), line, details.isEmpty() ? "" : " (" + details + ")");
    }

    /** How far it is, or its exit status if it has failed; may be empty. */
    String details() {
        if (state == State.FAILED) {
            return "exit " + exitStatus.orElseThrow();
        }
        List<String> parts = new ArrayList<>();
        progress.ifPresent(known -> {
            known.percent().ifPresent(percent -> parts.add(percent + "%"));
            known.left().ifPresent(left -> parts.add("about " + seconds(left.plusMillis(999)) + " left"));
            parts.add(known.activity());
        });
        return String.join(", ", parts);
    }

    static String seconds(Duration time) {
        return GoDuration.brief(time.truncatedTo(ChronoUnit.SECONDS));
    }
}
