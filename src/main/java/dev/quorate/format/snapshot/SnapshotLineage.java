package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.Member;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.format.store.StoredRevisions;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out from their contents whether one snapshot continues another. Revisions and cluster IDs cannot show that: a cluster that starts
 * empty keeps its ID, and reaches its old revision again.
 *
 * <p>Every version of a key says when the key was created. So even after a compaction, the newer snapshot shows a part of what its cluster
 * had at the revision of the older one, and the older one must agree.
 */
public final class SnapshotLineage {
    /** Of a larger database, a sample of the keys is compared. */
    private static final int MAX_KEYS = 200_000;

    private record Version(long created, long modified, long value, boolean leased) {}

    /** The keys of the older snapshot, by the fingerprints of their names. */
    private final Map<Long, Version> older = new HashMap<>();

    /** The keys that the newer snapshot shows at {@link #revision}. */
    private final Map<Long, Version> then = new HashMap<>();

    /** The keys of the older snapshot that still exist in the newer one. */
    private final Set<Long> surviving = new HashSet<>();

    private long sampleMask;
    private long revision;
    private boolean contradicted;

    private SnapshotLineage() {}

    /**
     * Whether {@code newer} is a later state of the same cluster, with no loss of data or restore in between. It also counts as a loss if
     * all permanent keys are gone.
     *
     * @throws OperatorException if one of them is damaged, or is not a snapshot
     */
    public static boolean continues(SnapshotFile older, SnapshotFile newer) {
        return new SnapshotLineage().compare(older, newer);
    }

    private boolean compare(SnapshotFile olderFile, SnapshotFile newerFile) {
        Outline before = Outline.read(olderFile, this::addOlder);
        revision = before.revisions().current();
        Outline after = Outline.read(newerFile, this::addNewer);
        boolean agrees = after.revisions().compacted() <= revision
                ? then.equals(older)
                : older.entrySet().containsAll(then.entrySet());
        return agrees
                && !contradicted
                && after.revisions().current() >= revision
                && (before.members().isEmpty() || !Collections.disjoint(before.members(), after.members()))
                && keepsPermanentKey();
    }

    private boolean keepsPermanentKey() {
        older.values().removeIf(Version::leased);
        return older.isEmpty() || surviving.stream().anyMatch(older::containsKey);
    }

    private void addOlder(Slice key, Slice value) throws DamagedException {
        StoredMessage stored = StoredMessage.of(value);
        long name = stored.slice(1).fingerprint();
        if (StoredKeys.isDeletion(key)) {
            older.remove(name);
        } else if (isSampled(name) && !StoredKeys.isRevisionMarker(value)) {
            older.put(name, version(stored));
        }
        if (older.size() > MAX_KEYS) {
            sampleMask = sampleMask << 1 | 1;
            older.keySet().removeIf(each -> !isSampled(each));
        }
    }

    private void addNewer(Slice key, Slice value) throws DamagedException {
        boolean later = StoredKeys.revisionOf(key) > revision;
        if (StoredKeys.isRevisionMarker(value)) {
            contradicted |= later;
            return;
        }
        StoredMessage stored = StoredMessage.of(value);
        long name = stored.slice(1).fingerprint();
        if (StoredKeys.isDeletion(key)) {
            surviving.remove(name);
            if (!later) {
                then.remove(name);
            }
        } else if (isSampled(name) && stored.number(2) <= revision) {
            surviving.add(name);
            if (later) {
                Version earlier = older.get(name);
                contradicted |= earlier == null || earlier.created() != stored.number(2);
            } else {
                then.put(name, version(stored));
            }
        }
    }

    private boolean isSampled(long name) {
        return (Long.hashCode(name) & sampleMask) == 0;
    }

    private static Version version(StoredMessage stored) {
        return new Version(
                stored.number(2), stored.number(3), stored.slice(5).lengthAndChecksum(), stored.number(6) != 0);
    }

    @FunctionalInterface
    private interface ChangeListener {
        void change(Slice key, Slice value) throws DamagedException;
    }

    private record Outline(StoredRevisions revisions, List<Long> members) {

        /** Passes every stored change of a key to {@code listener}. */
        static Outline read(SnapshotFile file, ChangeListener listener) {
            return SnapshotFaults.reading(file.shown(), () -> {
                try (BoltDatabase database = file.open()) {
                    var contents = new Contents();
                    var revisions = new StoredRevisions();
                    var cluster = new StoredClusterReader();
                    database.skim("key", BoltDatabase.Visitor.all(contents, revisions, cluster));
                    contents.requireEtcd();
                    database.walk(new KeyBucket(listener));
                    return new Outline(
                            revisions,
                            cluster.cluster().members().stream().map(Member::id).toList());
                }
            });
        }
    }

    private static final class KeyBucket implements BoltDatabase.Visitor {
        private final ChangeListener listener;
        private boolean amongKeys;

        KeyBucket(ChangeListener listener) {
            this.listener = listener;
        }

        @Override
        public void bucket(Slice name) {
            amongKeys = name.is("key");
        }

        @Override
        public void entry(Slice key, Slice value) throws DamagedException {
            if (amongKeys) {
                listener.change(key, value);
            }
        }
    }
}
