package dev.quorate.feature.data.kv;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.format.kubernetes.KubeValue;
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
        List<String> all = new ArrayList<>(cells);
        if (!history.ofOneKey()) {
            all.add(COLUMNS.indexOf("version"), key);
        }
        return all;
    }

    private List<String> row(WatchEvent version) {
        KeyValue keyValue = version.keyValue();
        boolean deleted = version.type() == WatchEvent.Type.DELETE;
        return List.of(
                Long.toString(keyValue.modRevision()),
                word(version).toLowerCase(Locale.ROOT),
                deleted ? "" : Long.toString(keyValue.version()),
                keyValue.lease() == 0 ? "" : Long.toHexString(keyValue.lease()),
                deleted ? "" : value(keyValue));
    }

    private String value(KeyValue keyValue) {
        Optional<String> summary = decodes && !hex ? KubeValue.summary(keyValue) : Optional.empty();
        return summary.orElseGet(() -> KeyValueView.cell(keyValue.value(), hex));
    }
}
