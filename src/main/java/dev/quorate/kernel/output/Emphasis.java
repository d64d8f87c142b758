package dev.quorate.kernel.output;

/** How a part of a live view stands out. It only supports what the text says, because a terminal may have no colours. */
public enum Emphasis {
    NONE,
    HEADING,
    GOOD,
    WARNING,
    BAD,
    /** Less important than the rest, such as help. */
    FAINT,
    /** Selected, or different from what was shown before. Visible without colours too. */
    MARKED
}
