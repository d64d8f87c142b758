package dev.quorate.console.line;

import dev.quorate.kernel.finding.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The lines of a text, and its errors.
 *
 * @param lines the lines that contain words; the last one is included even if it is incomplete
 * @param faults unset variables, unknown escapes, unsupported shell operators, and anything that is incomplete
 * @param unfinished what is still open at the end, so that the operator may continue typing
 */
public record Lexed(List<SourceText> lines, List<Finding> faults, Optional<Unfinished> unfinished) {

    /** What is still open at the end of the text. */
    public enum Unfinished {
        SINGLE_QUOTE,
        DOUBLE_QUOTE,
        ANSI_QUOTE,
        BLOCK,
        HERE_DOCUMENT,
        ESCAPE
    }

    public Lexed {
        lines = List.copyOf(lines);
        faults = List.copyOf(faults);
    }
}
