package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.backup.history.SnapshotPast;
import dev.quorate.format.snapshot.SnapshotKeys;
import dev.quorate.format.store.StoredKey;
import dev.quorate.kernel.output.MappedRows;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The keys of Kubernetes in a snapshot. Of a request, only the range and the limit count. */
final class SnapshotRanges implements KeyReader, AutoCloseable {
    private final SnapshotKeys keys;
    private final String prefix;
    private final NavigableMap<Bytes, StoredKey> names = new TreeMap<>();

    /** @param prefix the API server's */
    SnapshotRanges(SnapshotPast snapshot, String prefix) {
        this.keys = snapshot.keys(KeyRange.prefix(Bytes.of(prefix)));
        this.prefix = prefix;
        keys.names().forEach(name -> names.put(name.key(), name));
    }

    /** It can be read until this object is closed. */
    KubeRegistry registry() {
        return new KubeRegistry(this, prefix, 0);
    }

    @Override
    public List<KeyValue> range(RangeRequest request) {
        return namesIn(request).stream().map(keys::read).toList();
    }

    @Override
    public RangePages pages(RangeRequest request) {
        List<StoredKey> found = namesIn(request);
        return new RangePages(keys.pages().header(), found.size(), false, new MappedRows<>(found, keys::read));
    }

    private List<StoredKey> namesIn(RangeRequest request) {
        return names.tailMap(request.range().key()).values().stream()
                .takeWhile(name -> request.range().contains(name.key()))
                .limit(request.limit() == 0 ? Long.MAX_VALUE : request.limit())
                .toList();
    }

    @Override
    public void close() {
        keys.close();
    }
}
