package dev.quorate.feature.rescue.recover;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.nio.file.Path;
import java.util.List;

/** Where the evidence was saved. */
record CollectedView(Path file) implements View {

    @Override
    public Tree tree() {
        return Tree.fields().put("file", file.toString()).build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(List.of("file"), List.of(List.of(file.toString())));
    }

    @Override
    public void lines(LineSink out) {
        out.line(file.toString());
    }
}
