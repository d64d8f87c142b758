package dev.quorate.drill;

import dev.quorate.output.Table;
import dev.quorate.output.TableView;
import dev.quorate.output.Tree;
import java.util.List;
import java.util.stream.Stream;

/** The names of all drills. */
record DrillListView() implements TableView {

    @Override
    public Tree tree() {
        return Tree.array(Stream.of(Drill.values())
                .map(each -> Tree.fields()
                        .put("name", each.word())
                        .put("disaster", each.text())
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("name", "disaster"),
                Stream.of(Drill.values())
                        .map(each -> List.of(each.word(), each.text()))
                        .toList());
    }
}
