package dev.quorate.feature.data.kube;

import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.kernel.output.Quoting;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An object as the operator has named it. It need not exist any more, nor any other of its resource.
 *
 * @param resource any word for it that kubectl takes
 * @param namespace ignored for resources that have none
 */
record WantedObject(String resource, String namespace, String name) {

    static WantedObject namespace(String name) {
        return new WantedObject(StoredObject.NAMESPACES.path(), "", name);
    }

    boolean isNamespace() {
        return StoredObject.NAMESPACES.isCalled(resource);
    }

    /** @param path a key without the API server's prefix */
    boolean isAt(String path) {
        KubeResource found = KubeResource.ofKey(path);
        return found.isCalled(resource) && paths(found).anyMatch(path::equals);
    }

    Optional<StoredObject> in(KubeRegistry store) {
        if (isNamespace()) {
            return store.at(StoredObject.namespacePath(name));
        }
        return KubeResource.called(resource, store.resources()).stream()
                .flatMap(this::paths)
                .flatMap(path -> store.at(path).stream())
                .findFirst();
    }

    /** @throws OperatorException if it does not exist or cannot be decoded */
    KubeObject read(KubeRegistry registry) {
        return registry.object(registry.resource(resource), namespace, name);
    }

    /** Whether it now has another version than {@code earlier}. The API server then rejects the version of {@code earlier}. */
    boolean isReplacedIn(KubeRegistry now, KubeObject earlier) {
        return in(now).map(found -> Long.toString(found.stored().modRevision()))
                .filter(version -> !version.equals(earlier.metadata("resourceVersion")))
                .isPresent();
    }

    private Stream<String> paths(KubeResource found) {
        return Stream.of(namespace + "/" + name, name).map(rest -> found.path() + "/" + rest);
    }

    /** The words that name it in a line. */
    String words() {
        return isNamespace()
                ? "--namespace " + Quoting.of(name)
                : Quoting.of(resource + "/" + name)
                        + (namespace.isEmpty() || namespace.equals("default") ? "" : " -n " + Quoting.of(namespace));
    }

    /** For messages. */
    String title() {
        return isNamespace() ? "the namespace " + Quoting.of(name) : words();
    }
}
