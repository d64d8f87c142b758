package dev.quorate.kernel.output;

import dev.quorate.kernel.output.Table.Alignment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/**
 * Writes tables in etcdctl's layout. On a terminal the widest columns shrink until the table fits, and their cells take
 * several lines. The first rows determine the widths, and the rest of a long result is fitted to them, so memory use does
 * not grow.
 */
record TableRenderer(LineSink out, Surface surface, TableBorder border) {

    private static final int MEASURED_ROWS = 1000;
    private static final int MAX_LINES = 12;

    void write(Table table) {
        table.caption()
                .above()
                .lines()
                .forEach(line -> caption(line, table.caption().mayWrap(line)));
        if (!table.columns().isEmpty()) {
            writeRows(table);
        }
        table.caption()
                .text()
                .lines()
                .forEach(line -> caption(line, table.caption().mayWrap(line)));
    }

    private void writeRows(Table table) {
        boolean asEtcdctl = table.alignment() == Alignment.RIGHT
                && !surface.terminal()
                && !surface.expands()
                && border == TableBorder.ASCII;
        Iterator<List<String>> rows = table.rows().iterator();
        List<List<CellText>> measured = new ArrayList<>();
        measured.add(headings(table));
        while (rows.hasNext() && measured.size() <= MEASURED_ROWS) {
            measured.add(cells(rows.next(), asEtcdctl));
        }
        Layout layout = surface.expands() ? new Records(measured.getFirst()) : layout(table, measured);
        layout.begin(measured.getFirst(), measured.size() > 1);
        measured.stream().skip(1).forEach(layout::row);
        rows.forEachRemaining(row -> layout.row(cells(row, asEtcdctl)));
        layout.end();
        if (layout instanceof Grid grid && grid.shown.size() < table.columns().size()) {
            table.caption().ifNarrow().lines().forEach(line -> caption(line, true));
        }
    }

    private void caption(String line, boolean mayWrap) {
        String harmless = Visible.text(line);
        (surface.terminal() && mayWrap ? Folding.paragraph(harmless, surface.width()) : List.of(harmless))
                .forEach(out::line);
    }

    /** Tries all columns, then leaves out expendable ones, and finally writes one cell per line. */
    private Layout layout(Table table, List<List<CellText>> measured) {
        List<Integer> shown = new ArrayList<>(
                IntStream.range(0, table.columns().size()).boxed().toList());
        Iterator<String> expendable = table.expendable().iterator();
        while (true) {
            Optional<Layout> grid = grid(table, measured, shown);
            if (grid.isPresent()) {
                return grid.get();
            }
            if (!expendable.hasNext() || surface.full()) {
                return new Records(measured.getFirst());
            }
            shown.removeAll(List.of(table.columns().indexOf(expendable.next())));
        }
    }

    /** Empty if the columns {@code shown} do not fit. */
    private Optional<Layout> grid(Table table, List<List<CellText>> measured, List<Integer> shown) {
        List<List<CellText>> cells =
                measured.stream().map(row -> only(shown, row)).toList();
        int[] widths = ColumnWidths.of(cells, surface);
        boolean fits = measured.size() == 1 || ColumnWidths.fit(widths, surface);
        return fits ? Optional.of(new Grid(shown, widths, table.alignment())) : Optional.empty();
    }

    private static <T> List<T> only(List<Integer> shown, List<T> row) {
        return shown.stream().map(row::get).toList();
    }

    private static List<CellText> headings(Table table) {
        return table.columns().stream()
                .map(column -> CellText.of(column.toUpperCase(Locale.ROOT), Emphasis.NONE, false))
                .toList();
    }

    private static List<CellText> cells(List<String> row, boolean asEtcdctl) {
        return IntStream.range(0, row.size())
                .mapToObj(index -> CellText.of(row.get(index), Cells.emphasis(row, index), asEtcdctl))
                .toList();
    }

    /** {@code line} in the middle of {@code spaces}, which fill the rest of the column. */
    private static String centred(String line, String spaces) {
        int left = spaces.length() / 2;
        return spaces.substring(0, left) + line + spaces.substring(left);
    }

    /** How rows are arranged. */
    private sealed interface Layout {

        /** @param rows whether there are any rows */
        default void begin(List<CellText> headings, boolean rows) {}

        void row(List<CellText> cells);

        default void end() {}
    }

    /** Rows between horizontal lines. */
    private final class Grid implements Layout {
        private final List<Integer> shown;
        private final int[] widths;
        private final BinaryOperator<String> alignment;

        private Grid(List<Integer> shown, int[] widths, Alignment alignment) {
            this.shown = shown;
            this.widths = widths;
            this.alignment = switch (alignment) {
                case LEFT -> String::concat;
                case RIGHT -> (line, spaces) -> spaces + line;
            };
        }

        @Override
        public void begin(List<CellText> headings, boolean rows) {
            out.line(border.above(widths));
            row(headings, TableRenderer::centred);
            if (rows || border == TableBorder.ASCII) {
                out.line(border.within(widths));
            }
        }

        @Override
        public void end() {
            out.line(border.below(widths));
        }

        @Override
        public void row(List<CellText> cells) {
            row(cells, alignment);
        }

        private void row(List<CellText> all, BinaryOperator<String> aligned) {
            List<CellText> cells = only(shown, all);
            List<List<String>> columns = new ArrayList<>();
            for (int i = 0; i < cells.size(); i++) {
                columns.add(cells.get(i).within(widths[i], surface.terminal() ? MAX_LINES : Integer.MAX_VALUE));
            }
            int height = Math.max(1, columns.stream().mapToInt(List::size).max().orElse(1));
            for (int line = 0; line < height; line++) {
                line(cells, columns, line, aligned);
            }
        }

        private void line(List<CellText> cells, List<List<String>> columns, int line, BinaryOperator<String> aligned) {
            var text = new StringBuilder(border.vertical());
            for (int i = 0; i < columns.size(); i++) {
                String cell = line < columns.get(i).size() ? columns.get(i).get(line) : "";
                String spaces = " ".repeat(Math.max(0, widths[i] - DisplayWidth.of(cell)));
                text.append(' ');
                if (cells.get(i).emphasis() == Emphasis.NONE || cell.isEmpty()) {
                    text.append(aligned.apply(cell, spaces));
                } else {
                    out.write(text.toString(), Emphasis.NONE);
                    out.write(aligned.apply(cell, spaces), cells.get(i).emphasis());
                    text.setLength(0);
                }
                text.append(' ').append(border.vertical());
            }
            out.line(text.toString());
        }
    }

    /** One cell per line, without empty ones, for terminals that are too narrow for columns. */
    private final class Records implements Layout {
        private final List<CellText> headings;
        private final int label;

        private Records(List<CellText> headings) {
            this.headings = headings;
            this.label = headings.stream().mapToInt(CellText::width).max().orElse(0);
        }

        @Override
        public void row(List<CellText> cells) {
            for (int i = 0; i < cells.size(); i++) {
                String name = String.join(" ", headings.get(i).lines());
                for (String line : cells.get(i)
                        .within(
                                Math.max(1, surface.width() - label - 2),
                                surface.expands() ? Integer.MAX_VALUE : MAX_LINES)) {
                    String gap = line.isBlank() ? "" : " ".repeat(label - DisplayWidth.of(name) + 2);
                    out.write(name + gap, Emphasis.NONE);
                    out.write(line.stripTrailing(), cells.get(i).emphasis());
                    out.line("");
                    name = "";
                }
            }
            out.line("");
        }
    }
}
