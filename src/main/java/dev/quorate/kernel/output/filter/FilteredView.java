package dev.quorate.kernel.output.filter;

import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The table of a result after filters. In JSON and YAML, each row is an object with the columns as names. */
public record FilteredView(View view, List<TableFilter> filters) implements TableView {

    public FilteredView {
        filters = List.copyOf(filters);
    }

    @Override
    public Table table() {
        Table table = view.table();
        for (TableFilter filter : filters) {
            table = filter.apply(table);
        }
        return table;
    }

    @Override
    public Tree tree() {
        Table table = table();
        return Tree.array(new MappedRows<>(table.rows(), row -> fields(table.columns(), row)));
    }

    @Override
    public boolean live() {
        return view.live();
    }

    private static Tree fields(List<String> columns, List<String> row) {
        Tree.Builder fields = Tree.fields();
        for (int index = 0; index < row.size(); index++) {
            fields.put(Columns.typed(columns.get(index)), row.get(index));
        }
        return fields.build();
    }

    @Override
    public View as(Compat compat) {
        return new FilteredView(view.as(compat), filters);
    }
}
