package dev.quorate.feature.data.kube;

import dev.quorate.kernel.output.Table;
import dev.quorate.kernel.output.TableView;
import dev.quorate.kernel.output.Tree;
import dev.quorate.session.undo.KeyChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code kube restore} does with each object of its source. All are in memory, because Kubernetes may compact the source
 * away while the operator reads the list.
 */
record RestoredObjects(List<Entry> entries) implements TableView {
    enum Action {
        CREATE("create"),
        REPLACE("replace"),
        SAME("none: is the same"),
        KEEP("none: has changed since"),
        LEASED("none: had a lease"),
        TERMINATING("none: was being deleted");

        private final String text;

        Action(String text) {
            this.text = text;
        }

        boolean writes() {
            return this == CREATE || this == REPLACE;
        }
    }

    record Entry(StoredObject earlier, Optional<StoredObject> present, Action action) {
        static Entry of(StoredObject earlier, Optional<StoredObject> present, boolean overwrite) {
            return new Entry(earlier, present, action(earlier, present, overwrite));
        }

        /** A key with a lease, such as an event, would never expire without it. */
        private static Action action(StoredObject earlier, Optional<StoredObject> present, boolean overwrite) {
            if (earlier.stored().lease() != 0) {
                return Action.LEASED;
            }
            if (earlier.isTerminating()) {
                return Action.TERMINATING;
            }
            if (present.isEmpty()) {
                return Action.CREATE;
            }
            if (present.get().stored().value().equals(earlier.stored().value())) {
                return Action.SAME;
            }
            return overwrite || present.get().isTerminating() ? Action.REPLACE : Action.KEEP;
        }

        KeyChange change() {
            return new KeyChange(present.map(StoredObject::stored), Optional.of(earlier.stored()));
        }
    }

    /** @param root the wanted object in {@code source}; of a namespace, all objects in it follow */
    static RestoredObjects of(StoredObject root, KubeRegistry source, KubeRegistry now, boolean overwrite) {
        List<Entry> entries = new ArrayList<>(List.of(Entry.of(root, now.at(root.path()), overwrite)));
        for (KubeResource resource : root.isNamespace() ? source.resources() : List.<KubeResource>of()) {
            String path = resource.path() + "/" + root.name().name() + "/";
            Map<String, StoredObject> present = new HashMap<>();
            now.eachBelow(path, object -> present.put(object.path(), object));
            source.eachBelow(
                    path,
                    object ->
                            entries.add(Entry.of(object, Optional.ofNullable(present.get(object.path())), overwrite)));
        }
        return new RestoredObjects(entries);
    }

    long count(Action action) {
        return entries.stream().filter(entry -> entry.action == action).count();
    }

    List<Entry> writes() {
        return entries.stream().filter(entry -> entry.action.writes()).toList();
    }

    /** Notes count the others, which can be many. */
    private List<Entry> shown() {
        return entries.stream()
                .filter(entry -> entry.action != Action.LEASED && entry.action != Action.SAME)
                .toList();
    }

    @Override
    public Tree tree() {
        return Tree.array(shown().stream()
                .<Tree>map(entry -> Tree.fields()
                        .put("key", entry.earlier.stored().key().text())
                        .put("resource", entry.earlier.resource().name())
                        .put("name", entry.earlier.name().name())
                        .put("kind", entry.earlier.value().description())
                        .put("action", entry.action.name().toLowerCase(Locale.ROOT))
                        .build())
                .toList());
    }

    @Override
    public Table table() {
        return Table.leftAligned(
                        List.of("object", "action", "kind"),
                        shown().stream()
                                .map(entry -> List.of(
                                        entry.earlier.title(),
                                        entry.action.text,
                                        entry.earlier.value().description()))
                                .toList())
                .withExpendable(List.of("kind"));
    }
}
