package dev.quorate.kernel.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a result that is a list of {@code T}, declared once for its {@link Tree} and its {@link Table}. A {@link
 * TableView} derives its lines from the table. Both forms keep the order of the declarations, and read the rows only while they
 * are written.
 *
 * <p>{@link #text}, {@link #number}, {@link #size}, {@link #flag} and {@link #texts} add a column to both forms. {@link
 * #headed}, {@link #shownAs} and {@link #notInTable} change how the table shows the column that was added last. A layout is
 * immutable: each of these methods returns a new one.
 */
public final class RowLayout<T> {

    /** @param cell null if the table does not show this column */
    private record Column<T>(
            String field,
            Function<T, Optional<Tree>> value,
            String heading,
            @Nullable Function<T, Cell> cell) {}

    private final List<Column<T>> columns;

    public RowLayout() {
        this(List.of());
    }

    private RowLayout(List<Column<T>> columns) {
        this.columns = columns;
    }

    public RowLayout<T> text(String name, Function<T, String> value) {
        return column(name, value.andThen(Tree::of), value);
    }

    public RowLayout<T> number(String name, ToLongFunction<T> value) {
        return column(name, row -> Tree.of(value.applyAsLong(row)), row -> Long.toString(value.applyAsLong(row)));
    }

    /** A number of bytes, which the table shows with a unit. */
    public RowLayout<T> size(String name, ToLongFunction<T> bytes) {
        return number(name, bytes).shownAs(row -> ByteSize.text(bytes.applyAsLong(row)));
    }

    public RowLayout<T> flag(String name, Predicate<T> value) {
        return column(name, row -> Tree.of(value.test(row)), row -> Boolean.toString(value.test(row)));
    }

    /** A list of texts, which the table joins with {@code separator}. */
    public RowLayout<T> texts(String name, String separator, Function<T, List<String>> values) {
        return column(name, row -> Tree.texts(values.apply(row)), row -> String.join(separator, values.apply(row)));
    }

    /** A field that only the tree has. It is omitted from a row whose value is empty. */
    public RowLayout<T> optionalField(String name, Function<T, Optional<Tree>> value) {
        return with(columns, new Column<>(name, value, name, null));
    }

    /** A column of text that only the table has. */
    public RowLayout<T> cell(String heading, Function<T, String> text) {
        return valueCell(heading, text.andThen(Cell::of));
    }

    /** A column of any type that only the table has. */
    public RowLayout<T> valueCell(String heading, Function<T, Cell> cell) {
        return with(columns, new Column<>(heading, _ -> Optional.empty(), heading, cell));
    }

    /** Gives the last column a heading that differs from its field name. */
    public RowLayout<T> headed(String heading) {
        return withLast(heading, columns.getLast().cell());
    }

    /** Shows {@code text} in the last column in place of its value. Programs still get a number, a flag or an absent value as such. */
    public RowLayout<T> shownAs(Function<T, String> text) {
        Column<T> last = columns.getLast();
        return withLast(
                last.heading(), row -> cell(text.apply(row), last.value().apply(row)));
    }

    private static Cell cell(String text, Optional<Tree> field) {
        Tree value = field.orElseGet(Tree.Null::new);
        boolean plain = value instanceof Tree.Number || value instanceof Tree.Bool || value instanceof Tree.Null;
        return plain ? new Cell(text, value) : Cell.of(text);
    }

    /** Keeps the last column in the tree only. */
    public RowLayout<T> notInTable() {
        return withLast(columns.getLast().heading(), null);
    }

    /** An array with one object for each row. */
    public Tree tree(Iterable<T> rows) {
        return Tree.array(new MappedRows<>(rows, this::object));
    }

    /** A table that is aligned to the left. */
    public Table table(Iterable<T> rows) {
        List<String> headings = new ArrayList<>();
        List<Function<T, Cell>> cells = new ArrayList<>();
        for (Column<T> column : columns) {
            if (column.cell() != null) {
                headings.add(column.heading());
                cells.add(column.cell());
            }
        }
        return Table.leftAligned(
                headings,
                new MappedRows<>(
                        rows,
                        row -> Cells.row(
                                cells.stream().map(cell -> cell.apply(row)).toList())));
    }

    private Tree object(T row) {
        Tree.Builder fields = Tree.fields();
        for (Column<T> column : columns) {
            column.value().apply(row).ifPresent(value -> fields.put(column.field(), value));
        }
        return fields.build();
    }

    private RowLayout<T> column(String name, Function<T, Tree> value, Function<T, String> cell) {
        return optionalField(name, value.andThen(Optional::of)).shownAs(cell);
    }

    private RowLayout<T> withLast(String heading, @Nullable Function<T, Cell> cell) {
        Column<T> last = columns.getLast();
        return with(columns.subList(0, columns.size() - 1), new Column<>(last.field(), last.value(), heading, cell));
    }

    private static <T> RowLayout<T> with(List<Column<T>> before, Column<T> last) {
        List<Column<T>> all = new ArrayList<>(before);
        all.add(last);
        return new RowLayout<>(all);
    }
}
