package dev.quorate.feature.practice.drill;

import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** The names of all drills. */
record DrillListView() implements TableView {

    private static final RowLayout<Drill> COLUMNS =
            new RowLayout<Drill>().text("name", Drill::word).text("disaster", Drill::text);

    @Override
    public Tree tree() {
        return COLUMNS.tree(List.of(Drill.values()));
    }

    @Override
    public Table table() {
        return COLUMNS.table(List.of(Drill.values()));
    }
}
