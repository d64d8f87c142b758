package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Rows under headings. Cells contain text as it should be read; the renderer makes control characters visible and fits the
 * width.
 *
 * @param columns the headings, in order; shown in capitals
 * @param rows iterated once; each is as long as {@code columns}. A row with a number, a flag or an absent value must be {@link Cells}
 * @param alignment of the cells; headings are centred
 * @param expendable columns that may be left out on a narrow terminal, the first one first
 */
public record Table(
        List<String> columns,
        Iterable<List<String>> rows,
        Alignment alignment,
        Caption caption,
        List<String> expendable) {

    public enum Alignment {
        LEFT,
        RIGHT
    }

    public Table {
        columns = List.copyOf(columns);
        expendable = List.copyOf(expendable);
    }

    /** Aligned to the right, as etcdctl's tables are. */
    public Table(List<String> columns, Iterable<List<String>> rows) {
        this(columns, rows, Alignment.RIGHT, Caption.NONE, List.of());
    }

    public static Table leftAligned(List<String> columns, Iterable<List<String>> rows) {
        return new Table(columns, rows, Alignment.LEFT, Caption.NONE, List.of());
    }

    public Table withCaption(String text) {
        return withCaption(new Caption(text, List.of()));
    }

    public Table withCaption(Caption newCaption) {
        return new Table(columns, rows, alignment, newCaption, expendable);
    }

    /** The same table with headings in capitals in every format, including CSV and {@code fields}. */
    public Table withUpperCaseColumns() {
        List<String> capitals =
                columns.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
        return new Table(capitals, rows, alignment, caption, expendable);
    }

    /** One object for each row, with the values of its cells. {@code fieldName} converts a heading to the name of its field. */
    public Iterable<Tree> objects(UnaryOperator<String> fieldName) {
        List<String> names = new ArrayList<>();
        for (String column : columns) {
            String name = fieldName.apply(column);
            names.add(names.contains(name) ? name + "_2" : name);
        }
        return new MappedRows<>(rows, row -> {
            Tree.Builder fields = Tree.fields();
            List<Cell> cells = Cells.of(row);
            for (int index = 0; index < cells.size(); index++) {
                fields.put(names.get(index), cells.get(index).value());
            }
            return fields.build();
        });
    }

    /** The same table, but columns are left out in this order until the rest fits the terminal. */
    public Table withExpendable(List<String> inThisOrder) {
        return new Table(columns, rows, alignment, caption, inThisOrder);
    }

    /** The same table with another heading for {@code column}. */
    public Table withHeading(String column, String heading) {
        UnaryOperator<String> renamed = name -> name.equals(column) ? heading : name;
        return new Table(
                columns.stream().map(renamed).toList(),
                rows,
                alignment,
                caption,
                expendable.stream().map(renamed).toList());
    }

    /** The same table with other texts in {@code column}, for people only. */
    public Table withCells(String column, UnaryOperator<String> reworded) {
        int index = columns.indexOf(column);
        Iterable<List<String>> changed = new MappedRows<>(rows, row -> {
            List<Cell> cells = new ArrayList<>(Cells.of(row));
            if (index >= 0) {
                cells.set(index, cells.get(index).shownAs(reworded.apply(row.get(index))));
            }
            return Cells.row(cells);
        });
        return new Table(columns, changed, alignment, caption, expendable);
    }

    /** Writes the rows in the {@code simple} format: one line each, with commas between the cells. */
    public void writeLines(LineSink out) {
        rows.forEach(row -> out.line(String.join(", ", row)));
    }

    /** Like {@link #writeLines}, below a line with the headings. Not for results that etcdctl has too. */
    public void writeHeadedLines(LineSink out) {
        out.line(String.join(", ", withUpperCaseColumns().columns));
        writeLines(out);
    }

    /** Writes the rows in the {@code fields} format: {@code "COLUMN" : "cell"} lines, with an empty line after each row. */
    public void writeFields(LineSink out) {
        for (List<String> row : rows) {
            for (int index = 0; index < row.size(); index++) {
                out.line(GoText.quote(columns.get(index)) + " : " + GoText.quote(row.get(index)));
            }
            out.line("");
        }
    }

    /** The same table without {@code column}. */
    public Table without(String column) {
        List<Integer> others = IntStream.range(0, columns.size())
                .filter(index -> !columns.get(index).equals(column))
                .boxed()
                .toList();
        return select(others).withExpendable(expendable);
    }

    /** The same table with only the columns at {@code indexes}, none of which may be left out. */
    public Table select(List<Integer> indexes) {
        return new Table(
                Cells.select(columns, indexes),
                new MappedRows<>(rows, row -> Cells.select(row, indexes)),
                alignment,
                caption,
                List.of());
    }
}
