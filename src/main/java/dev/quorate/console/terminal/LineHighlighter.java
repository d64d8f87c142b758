package dev.quorate.console.terminal;

import dev.quorate.console.completion.LineHints;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.line.Word;
import dev.quorate.kernel.output.Colour;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import org.jline.reader.Highlighter;
import org.jline.reader.LineReader;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;

/** Colours the flags, quoted words and operators of a line while it is typed, and underlines its first unknown word. */
record LineHighlighter(LineHints hints, Fence fence, TerminalStyle terminalStyle) implements Highlighter {

    /** A longer text, such as a paste, is not read again at every key. */
    private static final int MAX_LENGTH = 2000;

    @Override
    public AttributedString highlight(LineReader reader, String buffer) {
        return fence.guard(() -> highlighted(buffer), new AttributedString(buffer));
    }

    private AttributedString highlighted(String buffer) {
        Map<Word, AttributedStyle> styles = new TreeMap<>(Comparator.comparingInt(Word::start));
        if (terminalStyle.colour() && buffer.length() <= MAX_LENGTH) {
            for (SourceText line : Lexer.lex(buffer).lines()) {
                line.words().forEach(word -> styles.put(word, style(word)));
                line.parts().forEach(part -> styles.put(part.operator(), AttributedStyle.BOLD));
            }
        }
        hints.unknown(buffer)
                .ifPresent(word -> styles.put(word, terminalStyle.in(Colour.RED).underline()));
        AttributedStringBuilder shown = new AttributedStringBuilder();
        styles.forEach((word, style) -> shown.append(buffer, shown.length(), word.start())
                .styled(style, buffer.substring(word.start(), Math.min(word.end(), buffer.length()))));
        return shown.append(buffer, shown.length(), buffer.length()).toAttributedString();
    }

    private AttributedStyle style(Word word) {
        if (word.quoted()) {
            return terminalStyle.in(Colour.GREEN);
        }
        return word.text().startsWith("-") ? terminalStyle.in(Colour.CYAN) : AttributedStyle.DEFAULT;
    }
}
