package dev.quorate.cluster.shared;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.Visible;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * A change in the {@link SharedRecord}. Nothing verifies what its author says about it.
 *
 * @param time when it began, by the clock of its author; only shown, never compared with other changes
 * @param by as {@code user@machine}
 * @param console identifies the cluster's directory on that machine
 * @param details what it changed in the cluster file; may be empty
 */
public record RecordedChange(
        Instant time, String by, String console, String command, Outcome outcome, String details, Duration took) {

    private static final int MAX_LENGTH = 400;

    /** The names are stable, because they are stored, and appear in JSON. */
    public enum Outcome {
        /** It is still running, or its console was killed. */
        STARTED,
        DONE,
        /** It has failed, or was paused or interrupted. */
        STOPPED,
        /** Files were found changed, and no command had recorded that. Its author is unknown. */
        UNRECORDED
    }

    public RecordedChange {
        time = time.truncatedTo(ChronoUnit.SECONDS);
        took = Duration.ofMillis(Math.clamp(took.toMillis(), 0, Integer.MAX_VALUE));
        by = plain(by);
        command = plain(command);
        details = plain(details);
    }

    private static String plain(String text) {
        String line = Visible.line(text.replace('\t', ' '));
        return line.codePointCount(0, line.length()) <= MAX_LENGTH
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_LENGTH - 3)) + "...";
    }

    /** The {@link #console} of {@code user} who works in {@code directory}. */
    public static String consoleOf(String user, ClusterDirectory directory) {
        return SharedRecord.digest(user + "\0" + directory.directory().toAbsolutePath());
    }

    public RecordedChange with(Outcome other, String otherDetails, Instant now) {
        return new RecordedChange(time, by, console, command, other, otherDetails, Duration.between(time, now));
    }

    /** When, who and what, on one line. */
    public String text() {
        String what = command + (details.isEmpty() ? "" : " (" + details + ")");
        return time + " "
                + switch (outcome) {
                    case STARTED -> by + " started " + what + "; no end was recorded";
                    case DONE -> by + " ran " + what;
                    case STOPPED -> by + " ran " + what + "; it did not finish";
                    case UNRECORDED -> details;
                };
    }

    public Tree tree() {
        return Tree.fields()
                .put("time", time.toString())
                .put("by", by)
                .put("command", command)
                .put("outcome", outcome.name().toLowerCase(Locale.ROOT))
                .put("details", details)
                .build();
    }
}
