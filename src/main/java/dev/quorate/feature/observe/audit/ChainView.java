package dev.quorate.feature.observe.audit;

import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.audit.ChainReport;
import java.util.List;

/** An audit log whose hash chain is intact. */
record ChainView(ChainReport report) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("entries", report.entries())
                .put("unchecked", report.older())
                .put("hash", report.lastHash())
                .build();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("entries", "unchecked", "hash"),
                List.of(new Cells()
                        .number(report.entries())
                        .number(report.older())
                        .text(report.lastHash())));
    }

    @Override
    public void lines(LineSink out) {
        out.line("intact entries: " + report.entries());
        if (report.older() > 0) {
            out.line("earlier entries without a hash, not checked: " + report.older());
        }
        if (report.entries() > 0) {
            out.line("last hash: " + report.lastHash());
        }
    }
}
