package dev.quorate.change.backup;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.List;

/**
 * What a place can restore.
 *
 * @param spans the oldest first
 * @param problems a sentence for each file that is damaged or missing
 */
public record PlaceSurvey(List<Span> spans, List<String> problems) {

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
                    "put copies of these files there; otherwise only the spans that are shown can be restored");
        }
    }
}
