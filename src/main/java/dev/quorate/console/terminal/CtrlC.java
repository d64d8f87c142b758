package dev.quorate.console.terminal;

import java.util.Objects;
import org.jline.keymap.KeyMap;
import org.jline.reader.LineReader;
import org.jline.reader.Reference;
import org.jline.terminal.TerminalBuilder;

/** Makes Ctrl-C a key, and only a key, while text is typed. While a line runs, the kernel sends it as a signal. */
final class CtrlC {

    private static final String KEY = KeyMap.ctrl('C');

    private CtrlC() {}

    /** For terminals that are opened afterwards. JLine would also raise a signal, and the two would end two lines. */
    static void withoutSignal() {
        System.setProperty(TerminalBuilder.PROP_SOFTWARE_SIGNALS, "false");
    }

    /** Lets it end the line where JLine would ignore it: after Escape or Ctrl-X, and in the command mode of vi. */
    static void bindEverywhere(LineReader reader) {
        Reference interrupt = new Reference(LineReader.INTERRUPT);
        Objects.requireNonNull(reader.getKeyMaps().get(LineReader.EMACS))
                .bind(interrupt, KeyMap.esc() + KEY, KeyMap.ctrl('X') + KEY);
        Objects.requireNonNull(reader.getKeyMaps().get(LineReader.VICMD)).bind(interrupt, KEY);
    }
}
