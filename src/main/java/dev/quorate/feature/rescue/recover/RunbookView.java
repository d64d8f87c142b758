package dev.quorate.feature.rescue.recover;

import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** One runbook as text. */
record RunbookView(Runbook runbook) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("name", runbook.name())
                .put("title", runbook.title())
                .put("text", String.join("\n", runbook.text()))
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of(runbook.title()), runbook.text().stream().map(List::of).toList());
    }

    @Override
    public void lines(LineSink out) {
        out.words(runbook.title());
        out.line("");
        runbook.text().forEach(out::words);
    }
}
