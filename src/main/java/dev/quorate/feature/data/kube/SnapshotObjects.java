package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.change.history.SnapshotPast;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.format.store.StoredKey;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The objects of Kubernetes in a snapshot. */
final class SnapshotObjects implements ObjectStore, AutoCloseable {
    private final SnapshotKeys keys;
    private final String prefix;
    private final NavigableMap<String, StoredKey> paths = new TreeMap<>();

    /** @param prefix the API server's, with a slash at its end */
    SnapshotObjects(SnapshotPast snapshot, String prefix) {
        this.keys = snapshot.keys(KeyRange.prefix(Bytes.of(prefix)));
        this.prefix = prefix;
        keys.names().forEach(name -> paths.put(name.key().word().substring(prefix.length()), name));
    }

    @Override
    public List<KubeResource> resources() {
        return paths.keySet().stream().map(KubeResource::ofKey).distinct().toList();
    }

    @Override
    public Optional<StoredObject> at(String path) {
        return Optional.ofNullable(paths.get(path)).map(this::read);
    }

    @Override
    public void eachBelow(String path, Consumer<StoredObject> reader) {
        paths.tailMap(path).entrySet().stream()
                .takeWhile(entry -> entry.getKey().startsWith(path))
                .forEach(entry -> reader.accept(read(entry.getValue())));
    }

    private StoredObject read(StoredKey key) {
        return StoredObject.of(keys.read(key), prefix);
    }

    @Override
    public void close() {
        keys.close();
    }
}
