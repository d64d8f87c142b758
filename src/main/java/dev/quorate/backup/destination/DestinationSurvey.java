package dev.quorate.backup.destination;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What a destination can restore.
 *
 * @param spans the oldest first
 * @param problems a sentence for each file that is damaged or missing
 * @param checks the result for each snapshot that follows another one, by its location; only after a verification
 */
public record DestinationSurvey(List<Span> spans, List<String> problems, SequencedMap<String, SelfCheckResult> checks) {
    public DestinationSurvey(List<Span> spans, List<String> problems) {
        this(spans, problems, new LinkedHashMap<>());
    }

    /** What the comparison of the snapshots with the changes has found, apart from the {@link #problems}. */
    public List<String> checkReport() {
        if (checks.isEmpty()) {
            return List.of("self-check unknown: the check requires two snapshots with no gap between them");
        }
        List<String> report = new ArrayList<>();
        checks.forEach((snapshot, result) -> {
            if (result == SelfCheckResult.UNKNOWN) {
                report.add("warning: self-check unknown: " + result.describe(snapshot)
                        + ", because some files are missing or damaged");
            }
        });
        report.add("self-check: %d of %d later snapshots equal the previous snapshot plus the saved changes"
                .formatted(Collections.frequency(checks.values(), SelfCheckResult.PASSED), checks.size()));
        return report;
    }

    /** The latest point that can be restored, as a sentence. */
    public String latest() {
        return spans.isEmpty()
                ? "nothing can be restored"
                : "the latest point that can be restored is " + spans.getLast().end();
    }

    /** @throws OperatorException if a file is damaged or missing */
    public void requireWhole() {
        if (!problems.isEmpty()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    String.join("\n", problems) + "\n" + latest(),
                    checks.containsValue(SelfCheckResult.FAILED)
                            ? "restore only from the periods listed above, and run doctor to check whether all members"
                                    + " have the same data"
                            : "restore these files from a copy; until then, only the periods listed above can be restored");
        }
    }
}
