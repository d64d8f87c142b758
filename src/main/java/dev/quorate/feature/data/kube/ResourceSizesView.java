package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/** The number and size of the objects of each resource, largest first. */
record ResourceSizesView(List<Total> totals) implements TableView {
    /** Sizes are in bytes, of keys and values. */
    record Total(KubeResource resource, long objects, long size, long largest, long encrypted) {
        Total plus(Total other) {
            return new Total(
                    resource,
                    objects + other.objects,
                    size + other.size,
                    Math.max(largest, other.largest),
                    encrypted + other.encrypted);
        }
    }

    /** Reads every object once, page by page. */
    static ResourceSizesView of(KubeRegistry registry, Optional<String> namespace) {
        registry.requireAny();
        Map<KubeResource, Total> totals = new LinkedHashMap<>();
        try (RangePages all = registry.below("")) {
            for (KeyValue stored : all.keyValues()) {
                if (namespace.isEmpty()
                        || namespace.get().equals(registry.nameOf(stored).namespace())) {
                    KubeResource resource = registry.resourceOf(stored);
                    int size = stored.key().length() + stored.value().length();
                    totals.merge(
                            resource,
                            new Total(resource, 1, size, size, KubeValue.isEncrypted(stored.value()) ? 1 : 0),
                            Total::plus);
                }
            }
        }
        return new ResourceSizesView(totals.values().stream()
                .sorted(Comparator.comparingLong(Total::size).reversed())
                .toList());
    }

    @Override
    public Tree tree() {
        return Tree.array(new MappedRows<>(
                totals,
                total -> Tree.fields()
                        .put("resource", total.resource().name())
                        .put("objects", total.objects())
                        .put("size", total.size())
                        .put("largest", total.largest())
                        .put("custom", total.resource().isCustom())
                        .put("encrypted", total.encrypted())
                        .build()));
    }

    @Override
    public Table table() {
        long objects = totals.stream().mapToLong(Total::objects).sum();
        long size = totals.stream().mapToLong(Total::size).sum();
        return Table.leftAligned(
                        List.of("resource", "objects", "size", "largest", "note"),
                        new MappedRows<>(totals, ResourceSizesView::row))
                .withExpendable(List.of("largest"))
                .withCaption(String.format(
                        Locale.ROOT, "objects: %,d, size without history: %s", objects, ByteSize.text(size)));
    }

    private static List<String> row(Total total) {
        StringJoiner note = new StringJoiner("; ");
        if (total.resource().isCustom()) {
            note.add("custom");
        }
        if (total.encrypted() > 0) {
            note.add(total.encrypted() + " encrypted");
        }
        return List.of(
                total.resource().name(),
                Long.toString(total.objects()),
                ByteSize.text(total.size()),
                ByteSize.text(total.largest()),
                note.toString());
    }
}
