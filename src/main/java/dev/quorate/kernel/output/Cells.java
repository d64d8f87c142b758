package dev.quorate.kernel.output;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/** A row of a {@link Table} that has other values than text. As a list, it has the texts of its cells. Each method adds one cell. */
public final class Cells extends AbstractList<String> {

    private final List<Cell> cells = new ArrayList<>();

    /** The cells of any row. Those of a plain list are text, whatever they look like. */
    public static List<Cell> of(List<String> row) {
        return row instanceof Cells typed
                ? List.copyOf(typed.cells)
                : row.stream().map(Cell::of).toList();
    }

    static Emphasis emphasis(List<String> row, int index) {
        return row instanceof Cells typed ? typed.cells.get(index).emphasis() : Emphasis.NONE;
    }

    public static List<String> row(List<Cell> cells) {
        Cells row = new Cells();
        row.cells.addAll(cells);
        return row;
    }

    /** The cells of {@code row} at {@code indexes}. */
    public static List<String> select(List<String> row, List<Integer> indexes) {
        return row(indexes.stream().map(of(row)::get).toList());
    }

    public Cells cell(Cell cell) {
        cells.add(cell);
        return this;
    }

    public Cells text(String text) {
        return cell(Cell.of(text));
    }

    public Cells number(long number) {
        return cell(Cell.of(number));
    }

    public Cells flag(boolean flag) {
        return cell(Cell.of(flag));
    }

    public Cells bytes(long size) {
        return cell(Cell.size(size));
    }

    @Override
    public String get(int index) {
        return cells.get(index).text();
    }

    @Override
    public int size() {
        return cells.size();
    }
}
