package dev.quorate.feature.observe.check;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** The current step of a check in etcdctl's wording, which is the same in every format. */
record StepView(String sentence) implements View {

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("step", sentence).build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("step"), List.of(List.of(sentence)));
    }

    @Override
    public void lines(LineSink out) {
        out.line(sentence);
    }
}
