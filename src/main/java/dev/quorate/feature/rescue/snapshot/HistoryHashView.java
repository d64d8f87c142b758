package dev.quorate.feature.rescue.snapshot;

import dev.quorate.format.store.HistoryHash;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** Shows the hash of a snapshot's key history as {@code etcdutl hashkv} does. */
record HistoryHashView(HistoryHash history) implements TableView {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("hash", hash())
                .put("hashRevision", history.revision())
                .put("compactRevision", history.compactRevision())
                .build();
    }

    @Override
    public Table table() {
        List<String> row = new Cells().number(hash()).number(history.revision()).number(history.compactRevision());
        return new Table(List.of("hash", "hash revision", "compact revision"), List.of(row));
    }

    @Override
    public void fields(LineSink out) {
        out.line("\"Hash\" : " + hash());
        out.line("\"Hash revision\" : " + history.revision());
        out.line("\"Compact revision\" : " + history.compactRevision());
    }

    private long hash() {
        return Integer.toUnsignedLong(history.hash());
    }
}
