package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.HeaderView;
import java.util.List;

/** The history before {@code revision} was compacted. */
record CompactionView(ResponseHeader header, long revision) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("header", HeaderView.tree(header))
                .put("compacted_revision", revision)
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("compacted revision"), List.of(new Cells().number(revision)));
    }

    @Override
    public void lines(LineSink out) {
        out.line("compacted revision " + revision);
    }

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }
}
