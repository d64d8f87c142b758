package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Nearest;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.kernel.output.Quoting;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The keys of a Kubernetes cluster at one time. They are read from a snapshot or from one member, so that no quorum is needed. Paths
 * are without the API server's prefix.
 *
 * @param prefix of all keys; a slash is added to its end if there is none
 * @param revision to read at, 0 for the newest
 */
record KubeRegistry(KeyReader keys, String prefix, long revision) {
    private static final int NAMESPACES_NAMED = 5;

    KubeRegistry {
        prefix = prefix.endsWith("/") ? prefix : prefix + "/";
    }

    KubeRegistry(Keys cluster, String prefix, long revision) {
        this(KeyReader.of(cluster), prefix, revision);
    }

    /** @param namespace empty for an object that belongs to none */
    record ObjectName(String namespace, String name) {
        /** @param path a key without the API server's prefix */
        static ObjectName ofPath(String path) {
            String[] parts =
                    path.substring(KubeResource.ofKey(path).path().length()).split("/", 3);
            return new ObjectName(parts.length == 3 ? parts[1] : "", parts[parts.length - 1]);
        }
    }

    KubeRegistry atRevision(long other) {
        return new KubeRegistry(keys, prefix, other);
    }

    Optional<StoredObject> at(String path) {
        return keys.range(request(KeyRange.single(Bytes.of(prefix + path)))).stream()
                .findFirst()
                .map(stored -> StoredObject.of(stored, prefix));
    }

    void eachBelow(String path, Consumer<StoredObject> reader) {
        try (RangePages objects = below(path)) {
            objects.keyValues().forEach(stored -> reader.accept(StoredObject.of(stored, prefix)));
        }
    }

    /** Every key whose name continues with {@code path} after the prefix. The caller closes the result. */
    RangePages below(String path) {
        return keys.pages(request(range(path)));
    }

    /** The names of the first {@code max} objects whose keys continue with {@code path}. No values are read. */
    List<ObjectName> namesBelow(String path, int max) {
        return keys.range(request(range(path)).withLimit(max).withKeysOnly(true)).stream()
                .map(this::nameOf)
                .toList();
    }

    KubeResource resourceOf(KeyValue stored) {
        return KubeResource.ofKey(path(stored));
    }

    ObjectName nameOf(KeyValue stored) {
        return ObjectName.ofPath(path(stored));
    }

    KubeValue decode(KeyValue stored) {
        return StoredObject.of(stored, prefix).value();
    }

    /** @throws OperatorException unless {@code word} names exactly one resource that has objects */
    KubeResource resource(String word) {
        KubeResource literal = new KubeResource(word);
        if (first(range(word + "/")).map(this::resourceOf).equals(Optional.of(literal))) {
            return literal;
        }
        requireAny();
        List<KubeResource> all = resources();
        return KubeResource.called(word, all)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.MISSING,
                        "there are no objects of the resource " + Quoting.of(word),
                        Nearest.to(word, all.stream().map(KubeResource::name).toList())
                                .map(near -> "did you mean " + near + "?")
                                .orElse("run kube ls to list the resources")));
    }

    /** Reads one key of each resource. */
    List<KubeResource> resources() {
        Set<KubeResource> found = new LinkedHashSet<>();
        Optional<KeyValue> next = first(range(""));
        while (next.isPresent()) {
            KubeResource resource = resourceOf(next.get());
            found.add(resource);
            KeyRange objects = range(resource.path() + "/");
            Bytes after = objects.contains(next.get().key())
                    ? objects.end()
                    : KeyRange.after(next.get().key());
            next = first(KeyRange.between(after, range("").end()));
        }
        return List.copyOf(found);
    }

    /** @throws OperatorException if no key has the prefix */
    void requireAny() {
        if (first(range("")).isEmpty()) {
            throw OperatorException.of(
                    ExitCode.MISSING,
                    "there are no Kubernetes keys under " + Quoting.of(prefix),
                    "if the API server runs with --etcd-prefix, specify the same option here; to see the keys,"
                            + " run tree");
        }
    }

    /**
     * An object. As in kubectl, {@code namespace} is ignored for resources that have none.
     *
     * @throws OperatorException if it does not exist or cannot be decoded
     */
    KubeObject object(KubeResource resource, String namespace, String name) {
        KeyValue stored = Stream.of(namespace + "/" + name, name)
                .flatMap(rest -> at(resource.path() + "/" + rest).stream())
                .map(StoredObject::stored)
                .findFirst()
                .orElseThrow(() -> missing(resource, name));
        String key = Quoting.of(stored.key().unsafeArray());
        return switch (decode(stored)) {
            case KubeObject object -> object;
            case KubeValue.Unreadable(String reason) ->
                throw OperatorException.of(
                        ExitCode.BAD_FEATURE,
                        "cannot decode " + key + ": " + reason,
                        "to see the raw value, run get " + key + " --hex");
        };
    }

    private OperatorException missing(KubeResource resource, String name) {
        try (RangePages all = keys.pages(request(range(resource.path() + "/")).withKeysOnly(true))) {
            String elsewhere = StreamSupport.stream(all.keyValues().spliterator(), false)
                    .map(this::nameOf)
                    .filter(each -> each.name().equals(name))
                    .limit(NAMESPACES_NAMED)
                    .map(each -> "-n " + Quoting.of(each.namespace()))
                    .collect(Collectors.joining(" or "));
            return OperatorException.of(
                    ExitCode.MISSING,
                    Quoting.of(resource.name() + "/" + name) + " not found",
                    elsewhere.isEmpty()
                            ? "run kube ls " + Quoting.of(resource.name())
                                    + " to list the objects; if the object was deleted, add --rev to see an earlier revision"
                            : "the object is in another namespace; specify " + elsewhere);
        }
    }

    private Optional<KeyValue> first(KeyRange range) {
        return keys.range(request(range).withLimit(1).withKeysOnly(true)).stream()
                .findFirst();
    }

    private String path(KeyValue stored) {
        return stored.key().word().substring(prefix.length());
    }

    private KeyRange range(String path) {
        return KeyRange.prefix(Bytes.of(prefix + path));
    }

    private RangeRequest request(KeyRange range) {
        return RangeRequest.of(range).withRevision(revision).withSerializable(true);
    }
}
