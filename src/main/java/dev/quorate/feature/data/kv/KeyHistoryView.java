package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Cell;
import dev.quorate.kernel.output.Cells;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.view.KeyValueView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The versions of a key, or the changes below a prefix, oldest first. They have no times, because etcd does not record any. */
record KeyHistoryView(KeyHistory.Found history, boolean hex, boolean decodes) implements TableView {

    private static final List<String> COLUMNS = List.of("revision", "event", "version", "lease", "value");

    @Override
    public Tree tree() {
        return Tree.fields()
                .put(
                        "versions",
                        Tree.array(history.versions().stream()
                                .map(KeyHistoryView::tree)
                                .toList()))
                .put("count", history.count())
                .putUnlessZero("compact_revision", history.compacted())
                .build();
    }

    private static Tree tree(WatchEvent version) {
        return Tree.fields()
                .put("type", word(version))
                .put("kv", KeyValueView.tree(version.keyValue()))
                .build();
    }

    private static String word(WatchEvent version) {
        return version.type().name();
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                withKey(COLUMNS, "key"),
                history.versions().stream()
                        .map(version -> withKey(
                                row(version),
                                KeyValueView.keyCell(version.keyValue().key(), hex)))
                        .toList());
    }

    private List<String> withKey(List<String> cells, String key) {
        List<Cell> all = new ArrayList<>(Cells.of(cells));
        if (!history.ofOneKey()) {
            all.add(COLUMNS.indexOf("version"), Cell.of(key));
        }
        return Cells.row(all);
    }

    private List<String> row(WatchEvent version) {
        KeyValue keyValue = version.keyValue();
        boolean deleted = version.type() == WatchEvent.Type.DELETE;
        return new Cells()
                .number(keyValue.modRevision())
                .text(word(version).toLowerCase(Locale.ROOT))
                .cell(deleted ? Cell.NONE : Cell.of(keyValue.version()))
                .cell(keyValue.lease() == 0 ? Cell.NONE : Cell.of(Long.toHexString(keyValue.lease())))
                .cell(
                        deleted
                                ? Cell.NONE
                                : Cell.of(KeyValueView.cell(keyValue.value(), hex))
                                        .shownAs(value(keyValue)));
    }

    private String value(KeyValue keyValue) {
        Optional<String> summary = decodes && !hex ? KubeValue.summary(keyValue) : Optional.empty();
        return summary.orElseGet(() -> KeyValueView.cell(keyValue.value(), hex));
    }
}
