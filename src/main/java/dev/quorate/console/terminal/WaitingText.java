package dev.quorate.console.terminal;

import dev.quorate.console.run.StandardStreams;
import org.jline.keymap.BindingReader;

/** Reads the text that a terminal has already sent, up to the first control character, such as Enter. */
final class WaitingText {

    /** JLine reads with a timeout on another thread, which takes a hundred times as long for each byte. */
    private static final long NO_TIMEOUT = 0;

    private static final long MIN_TIMEOUT = 1;
    private static final int MAX_BYTES_OF_CHARACTER = 4;

    private WaitingText() {}

    static String take(BindingReader keys) {
        StringBuilder text = new StringBuilder();
        int certain = 0;
        while (true) {
            certain = certain > 1 ? certain - 1 : StandardStreams.bytesWaiting() / MAX_BYTES_OF_CHARACTER;
            int next = keys.peekCharacter(certain > 0 ? NO_TIMEOUT : MIN_TIMEOUT);
            if (next < 0 || Character.isISOControl(next)) {
                return text.toString();
            }
            text.appendCodePoint(keys.readCharacter());
        }
    }
}
