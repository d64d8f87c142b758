package dev.quorate.kernel.output.filter;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Table;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Changes a table. The caption is left out where it may no longer be true. */
public sealed interface TableFilter {

    /** @throws dev.quorate.base.failure.OperatorException if the table lacks a column */
    Table apply(Table table);

    /** Keeps the rows whose cell in {@code column} passes {@code test}. */
    record Where(String column, Predicate<Cell> test) implements TableFilter {
        @Override
        public Table apply(Table table) {
            int index = Columns.indexOf(table, column);
            return Columns.withRows(
                    table,
                    () -> rows(table)
                            .filter(row -> test.test(Cells.of(row).get(index)))
                            .iterator());
        }
    }

    /** Sorts the rows by a column; equal ones keep their order. */
    record Sort(String column, boolean descending) implements TableFilter {
        @Override
        public Table apply(Table table) {
            int index = Columns.indexOf(table, column);
            Comparator<List<String>> order =
                    Comparator.comparing(row -> CellOrder.exact(Cells.of(row).get(index)), CellOrder.INSTANCE);
            return Columns.withRows(
                            table,
                            () -> rows(table)
                                    .sorted(descending ? order.reversed() : order)
                                    .iterator())
                    .withCaption(table.caption());
        }
    }

    /** Keeps only {@code columns}, in this order. */
    record Select(List<String> columns) implements TableFilter {
        public Select {
            columns = List.copyOf(columns);
        }

        @Override
        public Table apply(Table table) {
            return table.select(columns.stream()
                    .map(column -> Columns.indexOf(table, column))
                    .toList());
        }
    }

    /** Keeps the first {@code max} rows. */
    record Head(int max) implements TableFilter {
        @Override
        public Table apply(Table table) {
            return Columns.withRows(table, () -> rows(table).limit(max).iterator());
        }
    }

    /** Replaces the table with the number of its rows. */
    record Count() implements TableFilter {
        @Override
        public Table apply(Table table) {
            return new Table(
                    List.of("count"),
                    () -> Stream.<List<String>>of(new Cells().number(rows(table).count()))
                            .iterator());
        }
    }

    private static Stream<List<String>> rows(Table table) {
        return StreamSupport.stream(table.rows().spliterator(), false);
    }
}
