package dev.quorate.feature.admin.context;

import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/**
 * Rows of text, for contexts and settings.
 *
 * @param columns names in lower case, which are also the field names in JSON, where all values are text
 */
record Listing(List<String> columns, List<List<String>> rows) implements TableView {

    @Override
    public Tree tree() {
        return Tree.array(
                Table.leftAligned(columns, new MappedRows<>(rows, List::copyOf)).objects(heading -> heading));
    }

    @Override
    public Table table() {
        return Table.leftAligned(columns, rows);
    }
}
