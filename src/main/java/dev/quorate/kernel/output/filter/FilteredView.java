package dev.quorate.kernel.output.filter;

import dev.quorate.kernel.output.Compat;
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
        return Tree.array(table().objects(Columns::typed));
    }

    @Override
    public boolean live() {
        return view.live();
    }

    @Override
    public View as(Compat compat) {
        return new FilteredView(view.as(compat), filters);
    }
}
