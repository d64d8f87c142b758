package dev.quorate.feature.data.kv;

import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.KeyValueView;
import java.util.List;

/** Shows what a deletion would remove, for {@code --dry-run}. */
record DeletionView(Deletion deletion, boolean hex) implements View {

    private static final List<String> COLUMNS = List.of("keys", "first", "last");

    @Override
    public Tree tree() {
        var fields = Tree.fields().put("keys", deletion.count());
        if (deletion.count() > 0) {
            fields.put("first", Tree.of(deletion.first().unsafeArray()))
                    .put("last", Tree.of(deletion.last().unsafeArray()));
        }
        return fields.build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                COLUMNS,
                List.of(new Cells()
                        .number(deletion.count())
                        .text(KeyValueView.keyCell(deletion.first(), hex))
                        .text(KeyValueView.keyCell(deletion.last(), hex))));
    }

    @Override
    public void lines(LineSink out) {
        out.line(deletion.summary("would be deleted"));
    }
}
