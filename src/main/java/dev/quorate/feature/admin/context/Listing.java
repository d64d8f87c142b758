package dev.quorate.feature.admin.context;

import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/**
 * Rows of text, for contexts and settings.
 *
 * @param columns names in lower case, which are also the field names in JSON
 */
record Listing(List<String> columns, List<List<String>> rows) implements TableView {

    @Override
    public Tree tree() {
        return Tree.array(rows.stream().map(this::tree).toList());
    }

    private Tree tree(List<String> row) {
        Tree.Builder fields = Tree.fields();
        for (int i = 0; i < row.size(); i++) {
            fields.put(columns.get(i), row.get(i));
        }
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(columns, rows);
    }
}
