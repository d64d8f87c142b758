package dev.quorate.kernel.output;

import java.util.stream.Stream;

/**
 * A result whose conclusion must still be on the screen when the command ends. If it is too high for the terminal, the first shorter
 * form that fits is shown, or else the last one. Pipes, filters, chosen formats and {@code --full} get the result itself.
 *
 * <p>Such a view is written once to measure it, so it must not stream.
 */
public interface Foldable extends View {

    /** Its other forms, the most complete one first. Each says what it omits. */
    Stream<View> shorter();

    /** How many rows the command needs below this result. The default is enough for an error, its hint and the prompt. */
    default int rowsAfter(Surface surface) {
        return 3;
    }
}
