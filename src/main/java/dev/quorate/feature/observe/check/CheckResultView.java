package dev.quorate.feature.observe.check;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** etcdctl prints the same lines in every format. */
record CheckResultView(CheckResult verdict) implements View {

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }

    @Override
    public Tree tree() {
        return verdict.tree();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("verdict"), verdict.lines().stream().map(List::of).toList());
    }

    @Override
    public void lines(LineSink out) {
        verdict.lines().forEach(out::line);
    }
}
