package dev.quorate.format.store;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The hash of the key history up to a revision, as a member or {@code etcdutl hashkv} computes it: the CRC-32C of the entries
 * of the bucket {@code key} ({@code server/storage/mvcc/hash.go} of etcd).
 *
 * @param hash unsigned
 * @param compactRevision -1 if the history was never compacted
 */
public record HistoryHash(int hash, long revision, long compactRevision) {

    /** etcd hashes the {@linkplain StoredKeys#isRevisionMarker marker} of a raised revision like any other key. */
    private static final KeyRange WITH_EMPTY_KEY =
            new KeyRange(Bytes.EMPTY, KeyRange.all().end());

    /**
     * Hashes {@code database}. Of the entries up to the compaction, only those count that are still current at
     * {@code revision}, so that it does not matter how far the compaction has got. etcd makes an exception if no key exists.
     */
    public static HistoryHash of(BoltDatabase database, long revision, long compacted)
            throws IOException, DamagedException {
        Set<Long> current = compacted < 0 ? Set.of() : currentEntries(database, revision);
        CRC32C hash = new CRC32C();
        database.walk(new UpTo(revision, new BoltDatabase.Visitor() {
            @Override
            public void bucket(Slice name) {
                name.addTo(hash);
            }

            @Override
            public void entry(Slice key, Slice value) {
                boolean replaced =
                        key.number() <= compacted && !current.isEmpty() && !current.contains(database.position(value));
                // Releases differ in whether a compaction keeps a deletion at its own revision.
                boolean optional = key.number() == compacted && StoredKeys.isDeletion(key);
                if (!replaced && !optional) {
                    key.addTo(hash);
                    value.addTo(hash);
                }
            }
        }));
        return new HistoryHash((int) hash.getValue(), revision, compacted);
    }

    /** The positions in the file of the values that keys have at {@code revision}. */
    private static Set<Long> currentEntries(BoltDatabase database, long revision) throws IOException, DamagedException {
        StoredKeys keys = new StoredKeys(database, WITH_EMPTY_KEY);
        database.walk(new UpTo(revision, keys));
        return keys.keys().stream().map(StoredKey::position).collect(Collectors.toSet());
    }

    /** Passes on only the changes of keys up to a revision. */
    private static final class UpTo implements BoltDatabase.Visitor {

        private final long revision;
        private final BoltDatabase.Visitor next;
        private boolean amongKeys;

        UpTo(long revision, BoltDatabase.Visitor next) {
            this.revision = revision;
            this.next = next;
        }

        @Override
        public void bucket(Slice name) {
            amongKeys = name.is("key");
            if (amongKeys) {
                next.bucket(name);
            }
        }

        @Override
        public void entry(Slice key, Slice value) throws DamagedException {
            if (amongKeys && StoredKeys.revisionOf(key) <= revision) {
                next.entry(key, value);
            }
        }
    }
}
