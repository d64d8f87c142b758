package dev.quorate.feature.admin.space;

import dev.quorate.base.time.GoDuration;
import dev.quorate.feature.admin.space.Defragmented.Result;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Compat;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import java.util.List;

/** Prints the same lines in every format, as etcdctl does. */
record DefragView(Defragmented done) implements View {

    @Override
    public boolean sameInEveryFormat() {
        return true;
    }

    @Override
    public Tree tree() {
        return Tree.array(done.results().stream().map(DefragView::tree).toList());
    }

    private static Tree tree(Result result) {
        return Tree.fields()
                .put("endpoint", result.endpoint().text())
                .put("defragmented", result.failure().isEmpty())
                .build();
    }

    @Override
    public Table table() {
        return new Table(
                List.of("endpoint", "defragmented"),
                done.results().stream()
                        .<List<String>>map(result -> new Cells()
                                .text(result.endpoint().text())
                                .flag(result.failure().isEmpty()))
                        .toList());
    }

    @Override
    public void lines(LineSink out) {
        done.results().stream()
                .filter(result -> result.failure().isEmpty())
                .forEach(result ->
                        out.line("Finished defragmenting etcd member[" + result.endpoint() + "]" + took(result, out)));
    }

    private static String took(Result result, LineSink out) {
        return out.compat().since(Compat.V3_6) ? ". took " + GoDuration.text(result.took()) : "";
    }
}
