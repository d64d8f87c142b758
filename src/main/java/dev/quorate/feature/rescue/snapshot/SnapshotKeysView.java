package dev.quorate.feature.rescue.snapshot;

import dev.quorate.format.store.StoredKey;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.View;
import dev.quorate.session.view.KeyValueView;
import java.util.Collection;
import java.util.List;

/** The names of keys in a snapshot, with the size of each entry. */
record SnapshotKeysView(long revision, Collection<StoredKey> keys, boolean hex) implements View {

    @Override
    public Tree tree() {
        return Tree.fields()
                .put("revision", revision)
                .put("count", keys.size())
                .put("keys", Tree.array(new MappedRows<>(keys, SnapshotKeysView::tree)))
                .build();
    }

    private static Tree tree(StoredKey key) {
        return Tree.fields()
                .put("key", Tree.of(key.key().unsafeArray()))
                .put("size", key.size())
                .build();
    }

    @Override
    public boolean tabular() {
        return true;
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                List.of("key", "size"),
                new MappedRows<>(
                        keys,
                        key -> new Cells()
                                .text(KeyValueView.keyCell(key.key(), hex))
                                .bytes(key.size())));
    }

    @Override
    public void lines(LineSink out) {
        for (StoredKey key : keys) {
            if (hex) {
                KeyValueView.line(key.key(), true, out);
            } else {
                out.word(key.key().unsafeArray());
            }
        }
    }
}
