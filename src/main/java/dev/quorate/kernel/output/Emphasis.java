package dev.quorate.kernel.output;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a text means, and how that is shown: in results, plans, live views and the prompt. It only supports what the text says, because a
 * terminal may have no colours.
 */
public enum Emphasis {
    NONE(null, false),
    HEADING(null, true),
    /** Also an added line. */
    GOOD(Colour.GREEN, false),
    WARNING(Colour.YELLOW, false),
    /** A failure or a loss. */
    BAD(Colour.RED, true),
    REMOVED(Colour.RED, false),
    /** Less important than the rest, such as help. Only in live views. */
    FAINT(null, false),
    /** Selected, or different from what was shown before. Only in live views, and visible without colours too. */
    MARKED(null, false);

    private final @Nullable Colour colour;
    private final boolean bold;

    Emphasis(@Nullable Colour colour, boolean bold) {
        this.colour = colour;
        this.bold = bold;
    }

    /** For a line of a diff, which begins with + if it is added and with - if it is removed. */
    static Emphasis ofChange(String line) {
        String text = line.stripLeading();
        if (text.startsWith("+ ")) {
            return GOOD;
        }
        return text.startsWith("- ") ? REMOVED : NONE;
    }

    public Optional<Colour> colour() {
        return Optional.ofNullable(colour);
    }

    public boolean bold() {
        return bold;
    }
}
