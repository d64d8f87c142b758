package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.List;

/** The objects of one resource, which are decoded while they are written. */
record KubeObjectsView(KubeRegistry registry, Iterable<KeyValue> objects) implements TableView {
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

        Tree tree() {
            return Tree.fields()
                    .put("key", stored.key().text())
                    .put("namespace", name.namespace())
                    .put("name", name.name())
                    .put("kind", value.description())
                    .put("terminating", terminating())
                    .put("size", size())
                    .put("revision", stored.modRevision())
                    .put("created", created())
                    .build();
        }

        List<String> cells() {
            return List.of(
                    name.namespace(),
                    name.name(),
                    value.description() + (terminating() ? " (terminating)" : ""),
                    ByteSize.text(size()),
                    Long.toString(stored.modRevision()),
                    created());
        }
    }

    @Override
    public Tree tree() {
        return Tree.array(new MappedRows<>(objects, stored -> row(stored).tree()));
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        List.of("namespace", "name", "kind", "size", "revision", "created"),
                        new MappedRows<>(objects, stored -> row(stored).cells()))
                .withExpendable(List.of("created", "revision"));
    }

    private Row row(KeyValue stored) {
        return new Row(stored, registry.nameOf(stored), registry.decode(stored));
    }
}
