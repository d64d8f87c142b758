package dev.quorate.feature.admin.cluster;

import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;
import java.util.Map;

/**
 * A table of plain text.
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
        return Tree.array(rows.stream().map(this::tree).toList());
    }

    private Tree tree(List<String> row) {
        Tree.Builder fields = Tree.fields();
        for (int column = 0; column < columns.size(); column++) {
            String cell = row.get(column);
            fields.put(
                    columns.get(column).replace(' ', '_'),
                    cell.matches("\\d{1,9}") ? Tree.of(Long.parseLong(cell)) : Tree.of(cell));
        }
        return fields.build();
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
