package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Where text may be wrapped, so that an ID, an address, a file name or a word is not split. A line breaks after its last space
 * or comma. Only other data that is longer than the line is split, after a slash or a colon if it has one.
 */
public final class Folding {

    /** An address, a path here or on a host, a file name or an ID, with the punctuation around it. */
    private static final Pattern NAME = Pattern.compile(
            "[(\\[]?(?:\\w+=)?(?:\\w+://\\S+|(?:[\\w@.-]+:)*[~.]{0,2}/\\S+|rclone:\\S+|[\\w@./-]+[.:]\\w{1,5}|[\\[\\]:\\p{XDigit}]+|SHA256:\\S+)[)\\].,;:]*");

    private static final Pattern INDENTATION =
            Pattern.compile("  [A-Z][A-Za-z]*(?: [a-z]+)? {2,}| *+(?:\\d{1,3}\\. |(?:do|or|then|Next|Repair): )?");

    private static final int MAX_NAME_LENGTH = 255;
    private static final String WORD_ENDS = " ,";

    /** A longer word that is not a name is treated as data, which may be split. */
    private static final int MAX_WORD_LENGTH = 40;

    /** Text up to this width, such as {@code 20 kB}, is not wrapped. */
    private static final int SHORT = 8;

    private Folding() {}

    /** The smallest possible width of a column that shows {@code line}. */
    static int minWidth(String line) {
        int width = DisplayWidth.of(line);
        if (width <= SHORT) {
            return width;
        }
        int min = 0;
        int start = 0;
        for (int index = 1; index <= line.length(); index++) {
            if (index == line.length() || endsAt(line, index, WORD_ENDS)) {
                String word = line.substring(start, index).strip();
                int own = DisplayWidth.of(word);
                min = Math.max(min, own > MAX_WORD_LENGTH && !isName(word) ? SHORT : own);
                start = index;
            }
        }
        return min;
    }

    private static boolean isName(String word) {
        return word.length() <= MAX_NAME_LENGTH && NAME.matcher(word).matches();
    }

    /** Like {@link #end}, but a name at the beginning of {@code line} stays whole, even if it is wider. */
    static int endKeepingNames(String line, int width) {
        int first = 1;
        while (first < Math.min(line.length(), MAX_NAME_LENGTH + 2) && !endsAt(line, first, WORD_ENDS)) {
            first++;
        }
        int end = end(line, width);
        return end < first && isName(line.substring(0, first).strip()) ? first : end;
    }

    /** Whether a line may end before {@code index}. Two slashes are kept together. */
    private static boolean endsAt(String line, int index, String ends) {
        char before = line.charAt(index - 1);
        return ends.indexOf(before) >= 0 && line.charAt(index) != before;
    }

    /**
     * Wraps {@code text} at {@code width} columns. A longer word is not split, but the text after it begins a new line.
     */
    public static List<String> fold(String text, int width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (DisplayWidth.of(rest) > width) {
            int end = lastEnd(rest, fitting(rest, width), " ");
            if (end == 0) {
                end = firstEnd(rest);
            }
            if (end == rest.length()) {
                break;
            }
            lines.add(rest.substring(0, end).stripTrailing());
            rest = rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }

    /** Like {@link #fold}, but all lines keep the indentation of {@code text}. In a list of steps or options, they begin below its first word. */
    public static List<String> paragraph(String text, int width) {
        Matcher start = INDENTATION.matcher(text);
        int indent = start.lookingAt() && 2 * start.end() < width ? start.end() : 0;
        List<String> lines = fold(text.substring(indent), width - indent);
        return IntStream.range(0, lines.size())
                .mapToObj(index -> (index == 0 ? text.substring(0, indent) : " ".repeat(indent)) + lines.get(index))
                .toList();
    }

    /** Where the first word of {@code line} ends, with the spaces after it. */
    private static int firstEnd(String line) {
        for (int index = 1; index < line.length(); index++) {
            if (endsAt(line, index, " ") && !line.substring(0, index).isBlank()) {
                return index;
            }
        }
        return line.length();
    }

    /** How many characters of {@code line} to put on a line of {@code width} columns. */
    static int end(String line, int width) {
        int fitting = fitting(line, width);
        for (String ends : List.of(" ,", "/", ":")) {
            int end = lastEnd(line, fitting, ends);
            if (end > 0) {
                return end;
            }
        }
        return Math.max(fitting, Character.charCount(line.codePointAt(0)));
    }

    private static int lastEnd(String line, int fitting, String ends) {
        for (int index = Math.min(fitting, line.length() - 1); index > 0; index--) {
            if (endsAt(line, index, ends) && !line.substring(0, index).isBlank()) {
                return index;
            }
        }
        return 0;
    }

    /** How many characters of {@code line} fit into {@code width} columns. */
    private static int fitting(String line, int width) {
        int columns = 0;
        int index = 0;
        while (index < line.length()) {
            int codePoint = line.codePointAt(index);
            columns += DisplayWidth.of(codePoint);
            if (columns > width) {
                break;
            }
            index += Character.charCount(codePoint);
        }
        return index;
    }
}
