package dev.quorate.model.spec.source;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Splits the lines of a table into cells, in the way that its header is written.
 *
 * @param separator a comma, semicolon, tab or bar; a space for any blanks
 * @param starts where the headings begin, if blanks separate them
 */
record TableCells(char separator, List<Integer> starts) {

    private static final char SPACES = ' ';
    private static final List<String> MARKS = List.of("\"", "'", "`", "**");
    private static final Pattern WORD = Pattern.compile("\\S++");

    /** A heading between blanks. It may have several words: {@code Private IP}. */
    private static final Pattern HEADING =
            Pattern.compile("(?i)(?:private|public|internal|external) ip(?:v[46])?(?: address)?(?!\\S)"
                    + "|(?:(?:private|public|internal|external|ip|ipv[46]) address|ssh (?:host|user|port)"
                    + "|(?:member|node|server) name|availability zone)(?!\\S)|\\S++");

    static TableCells of(String header) {
        for (char separator : new char[] {'|', ';', ',', '\t'}) {
            if (header.strip().indexOf(separator) >= 0) {
                return new TableCells(separator, List.of());
            }
        }
        return new TableCells(
                SPACES,
                HEADING.matcher(header).results().map(MatchResult::start).toList());
    }

    /** {@code line} up to a {@code #} that begins a word outside double quotes. A cell that is only {@code #} stays. */
    static String withoutComment(String line) {
        boolean quoted = false;
        for (int index = 0; index < line.length(); index++) {
            quoted ^= line.charAt(index) == '"';
            if (!quoted
                    && line.charAt(index) == '#'
                    && (index == 0 || Character.isWhitespace(line.charAt(index - 1)))
                    && !line.substring(index + 1, Math.min(index + 8, line.length()))
                            .matches(" *[,;|\t].*")) {
                return line.substring(0, index);
            }
        }
        return line;
    }

    /** Whether a row with fewer cells than the header can only lack the last ones. */
    boolean marksEmptyCells(String line) {
        return separator != SPACES && line.indexOf(separator) >= 0;
    }

    List<String> split(String line) {
        if (separator != SPACES) {
            return separated(separator == '|' ? line.strip().replaceAll("^\\||\\|$", "") : line);
        }
        List<String> words =
                WORD.matcher(line).results().map(MatchResult::group).toList();
        boolean aligned = words.size() != starts.size() && starts.stream().allMatch(start -> beginsCell(line, start));
        return aligned
                ? aligned(line)
                : words.stream().map(TableCells::unquoted).toList();
    }

    /** Whether a word begins at {@code start}, or everything is blank below that heading. */
    private boolean beginsCell(String line, int start) {
        String cell = below(line, starts.indexOf(start));
        return cell.isBlank() || (start == 0 || line.charAt(start - 1) == SPACES) && cell.charAt(0) != SPACES;
    }

    private List<String> aligned(String line) {
        return IntStream.range(0, starts.size())
                .mapToObj(column -> below(line, column).strip())
                .toList();
    }

    private String below(String line, int column) {
        int end = column + 1 < starts.size() ? starts.get(column + 1) : line.length();
        return line.substring(Math.min(starts.get(column), line.length()), Math.min(end, line.length()));
    }

    private List<String> separated(String line) {
        List<String> cells = new ArrayList<>();
        boolean quoted = false;
        int begin = 0;
        for (int index = 0; index < line.length(); index++) {
            quoted ^= line.charAt(index) == '"';
            if (!quoted && line.charAt(index) == separator) {
                cells.add(unquoted(line.substring(begin, index)));
                begin = index + 1;
            }
        }
        cells.add(unquoted(line.substring(begin)));
        return cells;
    }

    /** Without quotes, or the marks of Markdown for code and emphasis. */
    private static String unquoted(String cell) {
        String text = cell.strip();
        for (String mark : MARKS) {
            if (text.length() >= 2 * mark.length() && text.startsWith(mark) && text.endsWith(mark)) {
                return text.substring(mark.length(), text.length() - mark.length())
                        .replace("\"\"", "\"")
                        .strip();
            }
        }
        return text;
    }
}
