package dev.quorate.kernel.finding;

import dev.quorate.kernel.output.Emphasis;
import java.util.Locale;

/** How serious a finding is. */
public enum Severity {
    /** For information only. */
    NOTE,
    /** Should be fixed; the operator decides. */
    WARNING,
    /** Must be fixed first. */
    BLOCKER;

    /** The name in lower case: {@code warning}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Emphasis emphasis() {
        return switch (this) {
            case NOTE -> Emphasis.NONE;
            case WARNING -> Emphasis.WARNING;
            case BLOCKER -> Emphasis.BAD;
        };
    }
}
