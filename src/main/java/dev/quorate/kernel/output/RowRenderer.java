package dev.quorate.kernel.output;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Writes the tables of one command with all their columns, for other programs. Consecutive tables with the same columns, as
 * {@code watch} prints them, share one heading.
 *
 * @param continued whether the table before had the same columns
 */
record RowRenderer(Table table, LineSink out, boolean continued) {

    /** Quotes as RFC 4180 does. */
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

    /** One object per row, whose values are the texts of the cells. */
    void jsonLines(JsonRenderer json) {
        for (List<String> row : table.rows()) {
            Tree.Builder fields = Tree.fields();
            for (int index = 0; index < row.size(); index++) {
                fields.put(table.columns().get(index).toLowerCase(Locale.ROOT).replace(' ', '_'), row.get(index));
            }
            json.write(fields.build());
            out.line("");
        }
    }

    private static String csvLine(List<String> cells) {
        return cells.stream().map(RowRenderer::csvCell).collect(Collectors.joining(","));
    }

    private static String csvCell(String cell) {
        boolean plain = cell.chars().noneMatch(character -> ",\"\r\n".indexOf(character) >= 0);
        return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
    }

    private static String markdownLine(List<String> cells) {
        return cells.stream().map(Markdown::text).collect(Collectors.joining(" | ", "| ", " |"));
    }
}
