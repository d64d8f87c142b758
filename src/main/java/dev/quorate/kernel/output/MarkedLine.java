package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A line of which one part stands out on a terminal. Anything else gets its {@link #text}, unchanged. */
public record MarkedLine(String before, String marked, String after, Emphasis emphasis) {

    public static MarkedLine of(String text, Emphasis emphasis) {
        return new MarkedLine("", text, "", emphasis);
    }

    public static MarkedLine plain(String text) {
        return of(text, Emphasis.NONE);
    }

    public String text() {
        return before + marked + after;
    }

    /** For a terminal: wrapped between words, with control characters made visible and the colour of {@code palette}. */
    public String painted(Palette palette, int width) {
        return new MarkedLine(Visible.text(before), Visible.text(marked), Visible.text(after), emphasis)
                .folded(width).stream()
                        .map(line -> line.before + palette.paint(line.marked, emphasis) + line.after)
                        .collect(Collectors.joining("\n"));
    }

    /** Wrapping changes only white space, so the marked part is found again by counting the other characters. */
    List<MarkedLine> folded(int width) {
        long start = printed(before);
        long end = start + printed(marked);
        List<MarkedLine> lines = new ArrayList<>();
        for (String line : text().lines()
                .flatMap(each -> Folding.paragraph(each, width).stream())
                .toList()) {
            int to = after(line, end);
            int from =
                    to - line.substring(after(line, start), to).stripLeading().length();
            lines.add(new MarkedLine(line.substring(0, from), line.substring(from, to), line.substring(to), emphasis));
            start -= printed(line);
            end -= printed(line);
        }
        return lines.isEmpty() ? List.of(this) : lines;
    }

    private static long printed(String text) {
        return text.chars().filter(each -> !Character.isWhitespace(each)).count();
    }

    /** The position after the first {@code count} characters that are not white space. */
    private static int after(String line, long count) {
        int index = 0;
        for (long left = count; left > 0 && index < line.length(); index++) {
            left -= Character.isWhitespace(line.charAt(index)) ? 0 : 1;
        }
        return index;
    }
}
