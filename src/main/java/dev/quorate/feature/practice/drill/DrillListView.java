package dev.quorate.feature.practice.drill;

import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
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
