package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.KeyChangeVisitor;
import dev.quorate.format.store.StoredChange;
import dev.quorate.format.store.StoredKey;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Enough of a snapshot to recognize its data in a running cluster: the number of keys, the last changes, and keys from all over it.
 *
 * @param count empty if only the last changes were read
 * @param keys each with its state; empty if it was deleted
 */
public record SnapshotSample(OptionalLong count, Map<Bytes, Optional<KeyValue>> keys) {

    private static final int SPREAD = 24;
    private static final int NEWEST = 8;

    public static SnapshotSample of(SnapshotFile file) {
        return SnapshotFaults.reading(file.shown(), () -> {
            try (BoltDatabase database = file.open()) {
                Contents contents = new Contents();
                Sampler sampler = new Sampler(database);
                database.walk(BoltDatabase.Visitor.all(contents, sampler));
                return new SnapshotSample(
                        OptionalLong.of(contents.status(database.size()).liveKeys()), sampler.read());
            }
        });
    }

    /** Entries come in the order of their revisions, so each map has the latest entry of the keys that it keeps. */
    static final class Sampler extends KeyChangeVisitor {
        private final BoltDatabase database;
        private final TreeMap<Bytes, Optional<StoredKey>> spread =
                new TreeMap<>(Comparator.<Bytes>comparingInt(name -> Integer.reverse(name.hashCode()))
                        .thenComparing(Comparator.naturalOrder()));
        private final LinkedHashMap<Bytes, Optional<StoredKey>> newest = new LinkedHashMap<>();

        Sampler(BoltDatabase database) {
            this.database = database;
        }

        @Override
        protected void change(Slice key, Slice value) throws DamagedException {
            Bytes name = StoredMessage.bytes(StoredChange.of(key, value).key());
            Optional<StoredKey> state = StoredKeys.isDeletion(key)
                    ? Optional.empty()
                    : Optional.of(new StoredKey(name, database.position(value), value.length()));
            spread.put(name, state);
            newest.putLast(name, state);
            if (spread.size() > SPREAD) {
                spread.pollLastEntry();
            }
            if (newest.size() > NEWEST) {
                newest.pollFirstEntry();
            }
        }

        Map<Bytes, Optional<KeyValue>> read() throws IOException, DamagedException {
            spread.putAll(newest);
            StoredKeys reader = new StoredKeys(database, KeyRange.all());
            Map<Bytes, Optional<KeyValue>> keys = new TreeMap<>();
            for (Map.Entry<Bytes, Optional<StoredKey>> key : spread.entrySet()) {
                keys.put(
                        key.getKey(),
                        key.getValue().isEmpty()
                                ? Optional.empty()
                                : Optional.of(reader.read(key.getValue().get())));
            }
            return keys;
        }
    }
}
