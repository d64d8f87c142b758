package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a restore must know of a snapshot. Unlike {@link SnapshotContents}, it is read without keeping the names of the keys.
 *
 * @param prefixes the first two parts of the keys that exist, in byte order; if there are very many, some have only the first part
 */
public record SnapshotSummary(
        SnapshotStatus status, StoredCluster cluster, List<Bytes> prefixes, Optional<String> contradiction) {

    private static final int MAX_PREFIXES = 10_000;

    public SnapshotSummary {
        prefixes = List.copyOf(prefixes);
    }

    /** Reads the whole database and checks it. */
    public static SnapshotSummary of(SnapshotFile file) {
        return SnapshotFaults.reading(file.shown(), () -> {
            try (BoltDatabase database = file.open()) {
                return of(database, (contents, cluster) -> contents.check(database, cluster));
            }
        });
    }

    /** Passes all or some entries of a database to two visitors. */
    @FunctionalInterface
    interface Traversal {
        void visit(Contents contents, BoltDatabase.Visitor cluster) throws IOException, DamagedException;
    }

    static SnapshotSummary of(BoltDatabase database, Traversal entries) throws IOException, DamagedException {
        Map<Bytes, Integer> keys = new HashMap<>();
        Contents contents = new Contents((key, change) -> count(keys, StoredMessage.bytes(key), change));
        StoredClusterReader cluster = new StoredClusterReader();
        entries.visit(contents, cluster);
        contents.requireEtcd();
        List<Bytes> prefixes = keys.entrySet().stream()
                .filter(prefix -> prefix.getValue() > 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return new SnapshotSummary(
                contents.status(database.size()), cluster.cluster(), prefixes, contents.contradiction());
    }

    /** A prefix stays in {@code keys} at a count of 0, so that a key is deleted where it was counted. */
    private static void count(Map<Bytes, Integer> keys, Bytes key, int change) {
        for (int levels = 2; levels >= 1; levels--) {
            Bytes prefix = KeyGroups.prefix(key, levels);
            if (keys.containsKey(prefix) || keys.size() < MAX_PREFIXES * (3 - levels)) {
                keys.merge(prefix, change, Integer::sum);
                return;
            }
        }
    }
}
