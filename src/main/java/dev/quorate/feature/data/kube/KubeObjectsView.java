package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.RowLayout;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** The objects of one resource, which are decoded while they are written. */
record KubeObjectsView(KubeRegistry registry, Iterable<KeyValue> objects) implements TableView {
    private static final RowLayout<Row> COLUMNS = new RowLayout<Row>()
            .text("key", row -> row.stored().key().text())
            .notInTable()
            .text("namespace", row -> row.name().namespace())
            .text("name", row -> row.name().name())
            .text("kind", row -> row.value().description())
            .shownAs(row -> row.value().description() + (row.terminating() ? " (terminating)" : ""))
            .flag("terminating", Row::terminating)
            .notInTable()
            .size("size", Row::size)
            .number("revision", row -> row.stored().modRevision())
            .text("created", Row::created);

    private record Row(KeyValue stored, KubeRegistry.ObjectName name, KubeValue value) {
        int size() {
            return stored.key().length() + stored.value().length();
        }

        String created() {
            return value instanceof KubeObject object ? object.metadata("creationTimestamp") : "";
        }

        boolean terminating() {
            return value instanceof KubeObject object
                    && !object.metadata("deletionTimestamp").isEmpty();
        }
    }

    @Override
    public Tree tree() {
        return COLUMNS.tree(rows());
    }

    @Override
    public Table table() {
        return COLUMNS.table(rows()).withExpendable(List.of("created", "revision"));
    }

    private Iterable<Row> rows() {
        return new MappedRows<>(objects, stored -> new Row(stored, registry.nameOf(stored), registry.decode(stored)));
    }
}
