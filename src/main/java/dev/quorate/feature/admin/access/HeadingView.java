package dev.quorate.feature.admin.access;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** A line that etcdctl prints between results, in every format. */
record HeadingView(String text) implements View {

    @Override
    public Tree tree() {
        return Tree.of(text);
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of(text), List.of());
    }

    @Override
    public void lines(LineSink out) {
        out.line(text);
    }

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }
}
