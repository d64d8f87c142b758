package dev.quorate.feature.admin.cluster;

import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.Map;

/**
 * A table, whose rows are also its objects in JSON.
 *
 * @param columns the headings, which are also used as field names
 * @param caption text below the table; may be empty
 * @param headings clearer headings for people, by column
 */
record RowsView(List<String> columns, List<List<String>> rows, String caption, Map<String, String> headings)
        implements TableView {

    RowsView {
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }

    RowsView(List<String> columns, List<List<String>> rows, String caption) {
        this(columns, rows, caption, Map.of());
    }

    @Override
    public Tree tree() {
        var shown = rows.stream()
                .map(row ->
                        Cells.row(Cells.of(row).stream().map(RowsView::inTree).toList()))
                .toList();
        return Tree.array(Table.leftAligned(columns, shown).objects(heading -> heading.replace(' ', '_')));
    }

    /** A field has the same type in every row. */
    private static Cell inTree(Cell cell) {
        return cell.value() instanceof Tree.Null ? Cell.of(cell.text()) : cell;
    }

    @Override
    public Table table() {
        return Table.leftAligned(columns, rows).withCaption(caption);
    }

    @Override
    public Table forPerson(Table table) {
        return Table.leftAligned(
                        columns.stream()
                                .map(name -> headings.getOrDefault(name, name))
                                .toList(),
                        rows)
                .withCaption(caption);
    }
}
