package dev.quorate.console.line;

import dev.quorate.kernel.output.RawText;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the text between {@code $'} and {@code '}, with the escapes of bash and ksh: {@code \n}, {@code \xHH}, {@code \NNN},
 * {@code \}{@code uHHHH} and so on. An unknown escape is an error, so that a typing mistake does not become part of a key.
 */
final class AnsiQuotes {

    private static final String LETTERS = "abeEfnrtv\\'\"?";
    private static final String MEANINGS = "\u0007\b\u001b\u001b\f\n\r\t\u000b\\'\"?";

    /**
     * The text that was read.
     *
     * @param text may hold bytes that are not UTF-8, in the form of {@link RawText}
     * @param end the position after the closing quote
     * @param closed false if the source ended before the closing quote
     */
    record Read(String text, int end, boolean closed, List<Slip> slips) {}

    /** An invalid escape, and the position in the source where it begins. */
    record Slip(int position, String message, String hint) {}

    private final String source;
    private final StringBuilder text = new StringBuilder();
    private final List<Slip> slips = new ArrayList<>();
    private int position;

    private AnsiQuotes(String source, int position) {
        this.source = source;
        this.position = position;
    }

    /** Reads from {@code position}, the first character after the opening quote. */
    static Read read(String source, int position) {
        return new AnsiQuotes(source, position).read();
    }

    private Read read() {
        while (position < source.length()) {
            char character = source.charAt(position);
            if (character == '\'') {
                return new Read(text.toString(), position + 1, true, slips);
            }
            if (character == '\\' && position + 1 < source.length()) {
                escape(source.charAt(position + 1));
            } else {
                text.append(character);
                position++;
            }
        }
        return new Read(text.toString(), position, false, slips);
    }

    private void escape(char letter) {
        int simple = LETTERS.indexOf(letter);
        if (simple >= 0) {
            text.append(MEANINGS.charAt(simple));
            position += 2;
            return;
        }
        switch (letter) {
            case 'x' -> oneByte(2, 2, 16);
            case 'u' -> character(4);
            case 'U' -> character(8);
            case 'c' -> control();
            default -> {
                if (Character.digit(letter, 8) >= 0) {
                    oneByte(1, 3, 8);
                } else {
                    slip("unknown escape sequence \\" + letter, "write \\\\ for a backslash");
                }
            }
        }
    }

    /** @param skip number of characters before the digits */
    private void oneByte(int skip, int max, int radix) {
        int end = digits(position + skip, max, radix);
        if (end == position + skip) {
            slip("no digits after \\x", "write a byte as \\xHH");
            return;
        }
        int value = Integer.parseInt(source, position + skip, end, radix) & 0xff;
        text.append(value < 0x80 ? (char) value : RawText.ofByte(value));
        position = end;
    }

    private void character(int max) {
        int end = digits(position + 2, max, 16);
        if (end == position + 2) {
            slip("no digits after " + source.substring(position, end), "write a character as \\uHHHH or \\UHHHHHHHH");
            return;
        }
        long value = Long.parseLong(source, position + 2, end, 16);
        if (value > Character.MAX_CODE_POINT) {
            slip(
                    source.substring(position, end) + " is not a valid Unicode code point",
                    "the highest code point is \\U0010ffff");
        } else if (value < Character.MIN_SURROGATE || value > Character.MAX_SURROGATE) {
            text.appendCodePoint((int) value);
            position = end;
        } else {
            pair((char) value, end);
        }
    }

    /**
     * Reads a character above U+FFFF, which JSON writes as a pair of surrogates. A single surrogate is an error, because it
     * cannot be stored.
     */
    private void pair(char first, int end) {
        int next = digits(end + 2, 4, 16);
        if (source.startsWith("\\u", end) && next == end + 6) {
            char second = (char) Integer.parseInt(source, end + 2, next, 16);
            if (Character.isSurrogatePair(first, second)) {
                text.append(first).append(second);
                position = next;
                return;
            }
        }
        slip(source.substring(position, end) + " is half of a surrogate pair, not a character", "write bytes as \\xHH");
    }

    /** {@code \cA} is the character that Ctrl-A types. */
    private void control() {
        char letter = position + 2 < source.length() ? source.charAt(position + 2) : 0;
        if (letter <= ' ' || letter >= 0x7f) {
            slip("no letter after \\c", "write a control character as \\xHH");
            return;
        }
        text.append((char) (letter == '?' ? 0x7f : Character.toUpperCase(letter) & 0x1f));
        position += 3;
    }

    /** The end of the digits that start at {@code begin}. */
    private int digits(int begin, int max, int radix) {
        int end = Math.min(begin, source.length());
        while (end < source.length() && end < begin + max && isDigit(source.charAt(end), radix)) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(char character, int radix) {
        return character < 0x80 && Character.digit(character, radix) >= 0;
    }

    /** Reports an invalid escape, and keeps its backslash and letter as text. */
    private void slip(String message, String hint) {
        slips.add(new Slip(position, message, hint));
        text.append(source, position, position + 2);
        position += 2;
    }
}
