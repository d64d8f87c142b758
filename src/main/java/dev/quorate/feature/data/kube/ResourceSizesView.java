package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.RowLayout;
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
    private static final RowLayout<Total> COLUMNS = new RowLayout<Total>()
            .text("resource", total -> total.resource().name())
            .number("objects", Total::objects)
            .size("size", Total::size)
            .size("largest", Total::largest)
            .flag("custom", total -> total.resource().isCustom())
            .notInTable()
            .number("encrypted", Total::encrypted)
            .notInTable()
            .cell("note", ResourceSizesView::note);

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
        return COLUMNS.tree(totals);
    }

    @Override
    public Table table() {
        long objects = totals.stream().mapToLong(Total::objects).sum();
        long size = totals.stream().mapToLong(Total::size).sum();
        return COLUMNS.table(totals)
                .withExpendable(List.of("largest"))
                .withCaption(String.format(
                        Locale.ROOT, "objects: %,d, size without history: %s", objects, ByteSize.text(size)));
    }

    private static String note(Total total) {
        StringJoiner note = new StringJoiner("; ");
        if (total.resource().isCustom()) {
            note.add("custom");
        }
        if (total.encrypted() > 0) {
            note.add(total.encrypted() + " encrypted");
        }
        return note.toString();
    }
}
