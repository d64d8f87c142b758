package dev.quorate.kernel.output;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes a word so that the lexer reads the same word back. A word that needs no quotes is unchanged. Control characters,
 * invisible characters and bytes that are not UTF-8 are escaped in {@code $'…'}. Every name from outside that becomes part
 * of a line is quoted here.
 */
public final class Quoting {

    private static final String OPERATORS = "|&;<>()";
    private static final String SPECIAL = " \\'\"`$" + OPERATORS;
    private static final String ESCAPED_IN_DOUBLE_QUOTES = "\"\\$`";

    /** The quote {@code $'}, as an argument of {@link #begun}. */
    public static final char DOLLAR = '$';

    /** Compiled only when a word is read, because every command quotes some. */
    private static final class Patterns {
        static final Pattern QUOTED = Pattern.compile("(?s)(\\$'|['\"])(.*)['\"]");
        static final Pattern ESCAPE = Pattern.compile("\\\\(x\\p{XDigit}{2}|u\\p{XDigit}{4}|U\\p{XDigit}{8}|.)");
    }

    private Quoting() {}

    /** {@code word}, with quotes if it needs them. */
    public static String of(String word) {
        return begun(word, (char) 0, true);
    }

    /**
     * {@code word} in the kind of quotes that the operator opened, if it can be written in them.
     *
     * @param open {@code '}, {@code "} or {@link #DOLLAR}; 0 for none
     * @param whole whether the word is complete, so that its quote is closed
     */
    public static String begun(String word, char open, boolean whole) {
        if (open == DOLLAR || word.codePoints().anyMatch(Quoting::isUnseen)) {
            return "$'" + escaped(word) + end('\'', whole);
        }
        if (open == '"') {
            return inDoubleQuotes(word, whole);
        }
        if (open == 0 && isPlain(word)) {
            return word.isEmpty() && whole ? "''" : word;
        }
        if (word.indexOf('\'') < 0) {
            return '\'' + word + end('\'', whole);
        }
        return inDoubleQuotes(word, whole);
    }

    /**
     * The word for which {@link #of(String)} returns {@code quoted}.
     *
     * @throws IllegalArgumentException if it has an invalid escape sequence
     */
    public static String unquoted(String quoted) {
        Matcher parts = Patterns.QUOTED.matcher(quoted);
        if (!parts.matches()) {
            return quoted;
        }
        return parts.group(1).equals("'")
                ? parts.group(2)
                : Patterns.ESCAPE
                        .matcher(parts.group(2))
                        .replaceAll(escape -> Matcher.quoteReplacement(unescaped(escape.group(1))));
    }

    private static String unescaped(String escape) {
        if (escape.length() == 1) {
            return "nrt".contains(escape) ? ("\\" + escape).translateEscapes() : escape;
        }
        int number = Integer.parseInt(escape.substring(1), 16);
        return Character.toString(escape.startsWith("x") && number >= 0x80 ? RawText.ofByte(number) : number);
    }

    private static boolean isPlain(String word) {
        boolean begins = word.startsWith("#") || word.startsWith("!"); // a comment, or a command of the shell
        return !begins && word.chars().noneMatch(character -> SPECIAL.indexOf(character) >= 0);
    }

    private static String inDoubleQuotes(String word, boolean whole) {
        var quoted = new StringBuilder(word.length() + 2).append('"');
        for (int i = 0; i < word.length(); i++) {
            char character = word.charAt(i);
            if (ESCAPED_IN_DOUBLE_QUOTES.indexOf(character) >= 0) {
                quoted.append('\\');
            }
            quoted.append(character);
        }
        return quoted + end('"', whole);
    }

    private static String end(char quote, boolean whole) {
        return whole ? String.valueOf(quote) : "";
    }

    /** Whether {@code codePoint} is invisible, or a space that looks like the ordinary one. */
    private static boolean isUnseen(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> true;
            case Character.SPACE_SEPARATOR -> codePoint != ' ';
            default -> false;
        };
    }

    private static String escaped(String word) {
        var escaped = new StringBuilder(word.length() + 8);
        word.codePoints().forEach(codePoint -> escape(codePoint, escaped));
        return escaped.toString();
    }

    private static void escape(int codePoint, StringBuilder escaped) {
        switch (codePoint) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            case '\t' -> escaped.append("\\t");
            case '\'', '\\' -> escaped.append('\\').append((char) codePoint);
            default -> {
                if (isUnseen(codePoint)) {
                    escapeUnseen(codePoint, escaped);
                } else {
                    escaped.appendCodePoint(codePoint);
                }
            }
        }
    }

    private static void escapeUnseen(int codePoint, StringBuilder escaped) {
        if (RawText.isSurrogate(codePoint)) {
            for (byte one : RawText.bytes(Character.toString(codePoint))) {
                escaped.append(String.format("\\x%02x", one));
            }
            return;
        }
        String format = codePoint < 0x80 ? "\\x%02x" : codePoint > 0xffff ? "\\U%08x" : "\\u%04x";
        escaped.append(String.format(format, codePoint));
    }

    /**
     * {@code bytes} for display: unchanged, or in {@code $'…'} if some of them would be invisible or the text would be
     * ambiguous.
     */
    public static String shown(byte[] bytes) {
        String word = RawText.of(bytes);
        boolean seen = word.codePoints().noneMatch(Quoting::isUnseen) && !word.startsWith("$'");
        return seen ? word : "$'" + escaped(word) + "'";
    }

    /** Like {@link #of(String)}, for bytes. */
    public static String of(byte[] word) {
        return of(RawText.of(word));
    }
}
