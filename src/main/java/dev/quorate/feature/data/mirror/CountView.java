package dev.quorate.feature.data.mirror;

import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The number of mirrored keys and changes. etcdctl prints only the number, in every format. */
record CountView(long count) implements View {

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("mirrored", count).build();
    }

    @Override
    public Table table() {
        return new Table(List.of("mirrored"), List.of(new Cells().number(count)));
    }

    @Override
    public void lines(LineSink out) {
        out.line(Long.toString(count));
    }
}
