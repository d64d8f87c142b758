package dev.quorate.feature.data.kube;

import java.util.ArrayList;
import java.util.List;

/**
 * An owner, as an object names it.
 *
 * @param object has the namespace of the dependent, which is ignored for a cluster-scoped owner
 */
record OwnerReference(WantedObject object, String uid) {
    /** Empty for an encrypted object. */
    static List<OwnerReference> of(StoredObject dependent) {
        List<String> versions = field(dependent, "apiVersion");
        List<String> kinds = field(dependent, "kind");
        List<String> names = field(dependent, "name");
        List<String> ids = field(dependent, "uid");
        List<OwnerReference> owners = new ArrayList<>();
        for (int index = 0; index < Math.min(ids.size(), Math.min(kinds.size(), names.size())); index++) {
            String version = index < versions.size() ? versions.get(index) : "";
            String group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
            owners.add(new OwnerReference(
                    new WantedObject(kinds.get(index) + group, dependent.name().namespace(), names.get(index)),
                    ids.get(index)));
        }
        return owners;
    }

    private static List<String> field(StoredObject dependent, String name) {
        return dependent.texts("metadata", "ownerReferences", name);
    }

    /** An encrypted object is recognized by its kind and name. */
    boolean refersTo(StoredObject candidate) {
        return candidate.uid().map(uid::equals).orElseGet(() -> object.isAt(candidate.path()));
    }
}
