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
        return Tree.array(table().objects(heading -> heading));
    }

    @Override
    public Table table() {
        return Table.leftAligned(columns, rows);
    }
}
