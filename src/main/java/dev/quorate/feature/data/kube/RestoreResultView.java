package dev.quorate.feature.data.kube;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** How many objects {@code kube restore} has written. */
record RestoreResultView(long restored) implements View {

    static String objects(long count) {
        return count + (count == 1 ? " object" : " objects");
    }

    @Override
    public Tree tree() {
        return Tree.fields().put("restored", restored).build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("restored"), List.of(List.of(Long.toString(restored))));
    }

    @Override
    public void lines(LineSink out) {
        out.line(objects(restored) + " restored");
    }
}
