package dev.quorate.kernel.command;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs commands as if with {@code --dry-run}, in the current session. They print nothing, and are not in the audit log. */
@FunctionalInterface
public interface DryRuns {

    /** Returns a result for each of {@code commands}. It is unknown for those that take longer than {@code timeout}. */
    Map<String, DryRunResult> of(List<String> commands, Duration timeout) throws InterruptedException;
}
