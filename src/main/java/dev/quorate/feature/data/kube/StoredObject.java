package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * An object of Kubernetes with its key. Of an encrypted one, only the name is known.
 *
 * @param path its key without the API server's prefix
 */
record StoredObject(String path, KeyValue stored, KubeValue value) {
    static final KubeResource NAMESPACES = new KubeResource("namespaces");
    private static final int NAMED = 5;

    static StoredObject of(KeyValue stored, String prefix) {
        return new StoredObject(
                stored.key().word().substring(prefix.length()),
                stored,
                KubeValue.of(stored, prefix).orElseGet(() -> new KubeValue.Unreadable("unknown format")));
    }

    static String namespacePath(String name) {
        return NAMESPACES.path() + "/" + name;
    }

    KubeResource resource() {
        return KubeResource.ofKey(path);
    }

    KubeRegistry.ObjectName name() {
        return KubeRegistry.ObjectName.ofPath(path);
    }

    /** As kubectl names it: {@code pods/web}. */
    String title() {
        return Quoting.of(resource().name() + "/" + name().name());
    }

    /** Empty if it is encrypted. */
    Optional<String> uid() {
        return texts("metadata", "uid").stream().findFirst();
    }

    boolean isNamespace() {
        return resource().equals(NAMESPACES);
    }

    /** Whether its deletion has begun. */
    boolean isTerminating() {
        return !texts("metadata", "deletionTimestamp").isEmpty();
    }

    /** See {@link KubeObject#texts}. */
    List<String> texts(String... fields) {
        return value instanceof KubeObject object ? object.texts(fields) : List.of();
    }

    /** The titles of the first few {@code objects}, for a message. */
    static String titles(List<StoredObject> objects) {
        return objects.stream().limit(NAMED).map(StoredObject::title).collect(Collectors.joining(", "))
                + (objects.size() > NAMED ? " and " + (objects.size() - NAMED) + " more" : "");
    }
}
