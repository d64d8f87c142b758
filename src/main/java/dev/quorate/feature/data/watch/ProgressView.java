package dev.quorate.feature.data.watch;

import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/**
 * Reports that there are no further events up to {@code revision}. etcdctl writes this line before the response, in every
 * format.
 */
record ProgressView(long revision) implements View {

    @Override
    public Tree tree() {
        return Tree.fields().put("progress_notify", revision).build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("progress notify"), List.of(new Cells().number(revision)));
    }

    @Override
    public void lines(LineSink out) {
        out.line("progress notify: " + revision);
    }

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }
}
