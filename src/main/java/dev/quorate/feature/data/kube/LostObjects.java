package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The restored objects that Kubernetes has deleted again.
 *
 * @param replaced pods and endpoint slices whose restored controllers have created equivalent ones
 * @param gone all others, also if an object of the same name was created since
 */
record LostObjects(List<StoredObject> replaced, List<StoredObject> gone) {
    /** A controller that sees its object a moment before these creates more of them, and then deletes any that it has too many. */
    private static final Set<String> INTERCHANGEABLE = Set.of("pods", "endpointslices");

    /**
     * @param restored also has the objects that a controller was quicker to create
     * @param revisions at which the keys were written; the UID of an encrypted object cannot be compared
     */
    static LostObjects among(
            List<StoredObject> written, OwnerGraph restored, Map<Bytes, Long> revisions, KubeRegistry now) {
        Map<String, StoredObject> present = new HashMap<>();
        written.stream()
                .map(object -> object.name().namespace().isEmpty()
                        ? object.path()
                        : object.resource().path() + "/" + object.name().namespace() + "/")
                .distinct()
                .forEach(path -> now.eachBelow(path, object -> present.put(object.path(), object)));
        present.values().removeIf(StoredObject::isTerminating);
        List<StoredObject> lost = new ArrayList<>();
        for (StoredObject object : written) {
            StoredObject found = present.get(object.path());
            long revision = revisions.getOrDefault(object.stored().key(), 0L);
            if (found != null && found.stored().createRevision() <= revision && !hasOtherUid(found, object)) {
                present.remove(object.path());
            } else {
                lost.add(object);
            }
        }
        var result = new LostObjects(new ArrayList<>(), new ArrayList<>());
        for (StoredObject object : lost) {
            Optional<StoredObject> successor = present.values().stream()
                    .filter(other ->
                            replaces(other, object) && !restored.owners(object).isEmpty())
                    .findFirst();
            successor.ifPresent(other -> present.remove(other.path()));
            (successor.isPresent() ? result.replaced : result.gone).add(object);
        }
        return result;
    }

    private static boolean hasOtherUid(StoredObject found, StoredObject written) {
        return found.uid().isPresent()
                && written.uid().isPresent()
                && !found.uid().equals(written.uid());
    }

    private static boolean replaces(StoredObject other, StoredObject lost) {
        return INTERCHANGEABLE.contains(lost.resource().path())
                && other.resource().equals(lost.resource())
                && !Collections.disjoint(ownerNames(other), ownerNames(lost));
    }

    private static List<WantedObject> ownerNames(StoredObject object) {
        return OwnerReference.of(object).stream().map(OwnerReference::object).toList();
    }
}
