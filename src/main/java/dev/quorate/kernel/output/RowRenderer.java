package dev.quorate.kernel.output;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the tables of one command with all their columns, for other programs. Consecutive tables with the same columns, as
 * {@code watch} prints them, share one heading.
 *
 * @param continued whether the table before had the same columns
 */
record RowRenderer(Table table, LineSink out, boolean continued) {

    private static final Pattern FORMULA = Pattern.compile("\\s*+[-+=@\uff0d\uff0b\uff1d\uff20]");

    /** A number, or the dash that stands for no value. */
    private static final Pattern HARMLESS = Pattern.compile("-|[-+](\\d++\\.?\\d*+|\\.\\d++)([eE][-+]?\\d++)?%?");

    /** Spreadsheets may also split a cell without quotes at a semicolon or a tab. */
    private static final Pattern AFTER_SEPARATOR = Pattern.compile("[;\\t] *+[-+=@]");

    /** Quotes as RFC 4180 does. Text that a spreadsheet would take for a formula gets an apostrophe before it. */
    void csv() {
        if (!continued) {
            out.line(csvLine(table.columns()));
        }
        table.rows().forEach(row -> out.line(csvLine(row)));
    }

    /** A table of GitHub Flavored Markdown. */
    void markdown() {
        if (!continued) {
            out.line(markdownLine(table.columns()));
            out.line("|" + "---|".repeat(table.columns().size()));
        }
        table.rows().forEach(row -> out.line(markdownLine(row)));
    }

    /** One object per row, with the values of its cells. */
    void jsonLines(JsonRenderer json) {
        for (Tree row :
                table.objects(heading -> heading.toLowerCase(Locale.ROOT).replace(' ', '_'))) {
            json.write(row);
            out.line("");
        }
    }

    private static String csvLine(List<String> cells) {
        return cells.stream().map(RowRenderer::csvCell).collect(Collectors.joining(","));
    }

    private static String csvCell(String text) {
        boolean formula =
                FORMULA.matcher(text).lookingAt() && !HARMLESS.matcher(text).matches();
        String cell = formula ? "'" + text : text;
        boolean plain = cell.chars().noneMatch(character -> ",\"\r\n".indexOf(character) >= 0)
                && !AFTER_SEPARATOR.matcher(cell).find();
        return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    private static String markdownLine(List<String> cells) {
        return cells.stream().map(Markdown::text).collect(Collectors.joining(" | ", "| ", " |"));
    }
}
