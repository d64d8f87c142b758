package dev.quorate.console.terminal;

import dev.quorate.kernel.output.Colour;
import dev.quorate.kernel.output.Emphasis;
import dev.quorate.kernel.output.Palette;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedStyle;

/**
 * What a terminal can show.
 *
 * @param unicode whether characters beyond ASCII may be written
 * @param palette its colours
 */
record TerminalStyle(boolean unicode, Palette palette) {

    /**
     * @param environment provides {@code NO_COLOR}, and {@code QUORATE_ASCII}, which the launcher sets in a locale without
     *     UTF-8
     */
    static TerminalStyle of(Terminal terminal, Map<String, String> environment) {
        boolean dumb = terminal.getType().startsWith(Terminal.TYPE_DUMB);

        boolean ascii = !environment.getOrDefault("QUORATE_ASCII", "").isEmpty();
        boolean unicode = StandardCharsets.UTF_8.equals(terminal.outputEncoding());
        return new TerminalStyle(unicode && !ascii && !dumb, dumb ? Palette.NONE : Palette.of(environment));
    }

    String choose(String inUnicode, String inAscii) {
        return unicode ? inUnicode : inAscii;
    }

    /** Whether colours and styles may be used. */
    boolean colour() {
        return palette != Palette.NONE;
    }

    /** Text in {@code colour}, or plain text without colours. */
    AttributedStyle in(Colour colour) {
        return colour() ? AttributedStyle.DEFAULT.foreground(colour.index(palette)) : AttributedStyle.DEFAULT;
    }

    AttributedStyle in(Emphasis emphasis) {
        AttributedStyle style = emphasis.colour().map(this::in).orElse(AttributedStyle.DEFAULT);
        if (emphasis == Emphasis.MARKED) {
            return style.inverse();
        }
        if (emphasis == Emphasis.FAINT && colour()) {
            return style.faint();
        }
        return emphasis.bold() && colour() ? style.bold() : style;
    }
}
