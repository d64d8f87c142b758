package dev.quorate.feature.data.kube;

import dev.quorate.format.kubernetes.KubeObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Which of some objects own which others, and the order of writing that follows from it. */
final class OwnerGraph {
    /** Controllers create these as soon as their namespace is there. */
    private static final Set<String> MADE_AT_ONCE = Set.of("serviceaccounts/default", "configmaps/kube-root-ca.crt");

    private final List<StoredObject> objects;
    private final Map<String, List<StoredObject>> byName;
    private final Map<String, List<StoredObject>> dependents = new HashMap<>();

    OwnerGraph(List<StoredObject> objects) {
        this.objects = objects;
        this.byName = objects.stream()
                .collect(Collectors.groupingBy(object -> object.name().name()));
        for (StoredObject object : objects) {
            owners(object)
                    .forEach(owner -> dependents
                            .computeIfAbsent(owner.path(), _ -> new ArrayList<>())
                            .add(object));
        }
        // A Deployment would create only its newest ReplicaSet again.
        dependents
                .values()
                .forEach(owned -> owned.sort(
                        Comparator.comparingLong(object -> -object.stored().createRevision())));
    }

    /** Those that are in this graph. */
    List<StoredObject> owners(StoredObject object) {
        return OwnerReference.of(object).stream()
                .flatMap(owner -> byName.getOrDefault(owner.object().name(), List.of()).stream()
                        .filter(owner::refersTo))
                .toList();
    }

    /**
     * All objects, each after all its owners, because the garbage collector deletes an object whose owners are missing. The dependents
     * follow at once, because a controller creates what its object lacks.
     */
    List<StoredObject> inOrder() {
        List<StoredObject> sorted = objects.stream()
                .sorted(Comparator.comparingLong(OwnerGraph::rank))
                .toList();
        Set<String> placed = new HashSet<>();
        List<StoredObject> order = new ArrayList<>();
        for (StoredObject object : sorted) {
            if (object.isNamespace() || owners(object).isEmpty()) {
                order.addAll(withDependents(object, placed));
            }
        }
        // What is left depends on a cycle of owners.
        sorted.stream().filter(object -> !placed.contains(object.path())).forEach(order::add);
        return order;
    }

    /**
     * The order for a namespace that is missing. It comes last, followed only by what it owns: until then, the API server lets no
     * controller create an object in it, so none can take the name of one that is still to be written.
     */
    List<StoredObject> withNamespaceLast() {
        List<StoredObject> order = new ArrayList<>();
        List<StoredObject> last = new ArrayList<>();
        Set<String> postponed = new HashSet<>();
        for (StoredObject object : inOrder()) {
            if (object.isNamespace()
                    || owners(object).stream().map(StoredObject::path).anyMatch(postponed::contains)) {
                postponed.add(object.path());
                last.add(object);
            } else {
                order.add(object);
            }
        }
        order.addAll(last);
        return order;
    }

    /** Any object may own an encrypted one. Those come last, the oldest first: an owner is usually older than its dependents. */
    private static long rank(StoredObject object) {
        if (object.isNamespace()) {
            return -3;
        }
        if (MADE_AT_ONCE.contains(object.title())) {
            return -2;
        }
        return object.value() instanceof KubeObject ? -1 : object.stored().createRevision();
    }

    private List<StoredObject> withDependents(StoredObject root, Set<String> placed) {
        List<StoredObject> group = new ArrayList<>(List.of(root));
        placed.add(root.path());
        for (int next = 0; next < group.size(); next++) {
            for (StoredObject dependent :
                    dependents.getOrDefault(group.get(next).path(), List.of())) {
                if (owners(dependent).stream().allMatch(owner -> placed.contains(owner.path()))
                        && placed.add(dependent.path())) {
                    group.add(dependent);
                }
            }
        }
        return group;
    }
}
