package dev.quorate.console.completion.script;

import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import java.util.List;

/**
 * A word on a bash line, up to the cursor.
 *
 * @param meant the word without quotes; substitutions are taken as text
 * @param kept the beginning of {@code meant} that readline does not replace
 * @param open the quote that the cursor is in
 */
record BashWord(String meant, String kept, BashQuote open) {

    /** @param breaks the characters at which readline begins a new word, from {@code COMP_WORDBREAKS} */
    static BashWord of(String typed, String breaks) {
        return new Reader(typed, breaks).read();
    }

    /** The text that readline has to insert to complete the word to {@code word}, which begins with {@link #kept}. */
    String completed(String word) {
        return open.written(word.substring(kept.length()));
    }

    /** Reads the word as bash does. */
    private static final class Reader {
        private final String typed;
        private final String breaks;
        private final StringBuilder meant = new StringBuilder();
        private BashQuote quote = BashQuote.NONE;
        private int position;
        private int kept;

        Reader(String typed, String breaks) {
            this.typed = typed;
            this.breaks = breaks;
        }

        BashWord read() {
            while (position < typed.length()) {
                unquoted(typed.charAt(position));
            }
            String all = meant.toString();
            return new BashWord(all, all.substring(0, kept), quote);
        }

        private void unquoted(char character) {
            switch (character) {
                case '\\' -> {
                    meant.append(typed, Math.min(position + 1, typed.length()), Math.min(position + 2, typed.length()));
                    position += 2;
                }
                case '\'' -> quoted(BashQuote.SINGLE, 1);
                case '"' -> quoted(BashQuote.DOUBLE, 1);
                default -> {
                    if (typed.startsWith("$'", position)) {
                        quoted(BashQuote.ANSI, 2);
                    } else {
                        plain(character);
                    }
                }
            }
        }

        /** Readline begins a new word after most of the break characters, but before an {@code @}. */
        private void plain(char character) {
            if (character == '@' && breaks.indexOf('@') >= 0) {
                kept = meant.length();
            }
            meant.append(character);
            if (character != '@' && breaks.indexOf(character) >= 0) {
                kept = meant.length();
            }
            position++;
        }

        private void quoted(BashQuote begun, int length) {
            int end = begun.end(typed, position + length);
            boolean closed = end < typed.length();
            if (!closed) {
                quote = begun;
                kept = meant.length();
            }
            meant.append(meaning(
                    typed.substring(position, Math.min(end + 1, typed.length())) + (closed ? "" : begun.close())));
            position = end + 1;
        }

        /** The lexer reads quotes as bash does. */
        private static String meaning(String quoted) {
            List<SourceText> lines = Lexer.lex(quoted).lines();
            return lines.isEmpty() ? "" : lines.getFirst().words().getFirst().text();
        }
    }
}
