package dev.quorate.format.store;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.util.function.ObjIntConsumer;

/**
 * Follows the changes of keys, and finds those that etcd cannot have written ({@code mvcc/kvstore_txn.go}).
 *
 * <p>A compaction leaves gaps, and is recorded in a bucket that comes after the keys. So the newest fault is kept, and counts only if it
 * turns out to be after the compaction.
 */
public final class StoredHistory implements BoltDatabase.Visitor {

    private final ObjIntConsumer<Slice> liveChanges;
    private final StoredRevisions revisions = new StoredRevisions();
    private final LiveKeys live = new LiveKeys();
    private final StoredContradictions contradictions = new StoredContradictions();
    private String bucket = "";
    private boolean amongKeys;
    private long bytes;
    private long deletions;

    /** A new cluster is at revision 1, without a change. */
    private long revision = 1;

    private long sub;
    private long gapStart;
    private long gapEnd;
    private long wrongVersion;
    private String malformed = "";

    public StoredHistory() {
        this((_, _) -> {});
    }

    /** @param liveChanges receives each key that is created, with 1, and each that is deleted, with -1 */
    public StoredHistory(ObjIntConsumer<Slice> liveChanges) {
        this.liveChanges = liveChanges;
    }

    @Override
    public void bucket(Slice name) {
        bucket = name.text();
        amongKeys = name.is("key");
        revisions.bucket(name);
        contradictions.bucket(name);
    }

    @Override
    public void entry(Slice key, Slice value) {
        revisions.entry(key, value);
        if (!amongKeys) {
            other(key, value);
            return;
        }
        bytes += key.length() + value.length();
        try {
            StoredChange change = StoredChange.of(key, value);
            if (!StoredKeys.isRevisionMarker(value)) {
                findGap(change);
                follow(change);
            }
            revision = change.revision();
            sub = change.sub();
        } catch (DamagedException e) {
            malformed = malformed.isEmpty() ? e.what() : malformed;
        }
    }

    private void other(Slice key, Slice value) {
        try {
            if (StoredEntry.isReadable(bucket, key, value)) {
                contradictions.entry(bucket, key, value);
            } else if (malformed.isEmpty()) {
                malformed = "has an entry in the bucket %s that cannot be read".formatted(bucket);
            }
        } catch (DamagedException _) {
            // a newer release may add a type of permission
        }
    }

    private void findGap(StoredChange change) {
        boolean follows = change.revision() == revision
                ? change.sub() == sub + 1
                : change.revision() == revision + 1 && change.sub() == 0;
        if (!follows) {
            gapEnd = change.sub() == 0 ? change.revision() - 1 : change.revision();
            gapStart = Math.min(revision + 1, gapEnd);
        }
    }

    private void follow(StoredChange change) throws DamagedException {
        int before = live.change(
                change.key(), change.deletion() ? LiveKeys.ABSENT : state(change.createRevision(), change.version()));
        if (change.deletion() != (before == LiveKeys.ABSENT)) {
            liveChanges.accept(change.key(), change.deletion() ? -1 : 1);
        }
        contradictions.change(change, before != LiveKeys.ABSENT);
        deletions += change.deletion() ? 1 : 0;
        if (!follows(change, before)) {
            wrongVersion = change.revision();
        }
        if (!change.deletion() && change.modRevision() != change.revision()) {
            throw new DamagedException("has an entry at revision %d whose mod_revision is %d"
                    .formatted(change.revision(), change.modRevision()));
        }
    }

    private static boolean follows(StoredChange change, int before) {
        if (change.deletion()) {
            return before != LiveKeys.ABSENT;
        }
        return change.version() == 1
                ? before == LiveKeys.ABSENT && change.createRevision() == change.revision()
                : before == state(change.createRevision(), change.version() - 1);
    }

    /** Never {@link LiveKeys#ABSENT}. */
    private static int state(long createRevision, long version) {
        return Long.hashCode(createRevision * 0x9e3779b97f4a7c15L + version) << 1 | 1;
    }

    /** Call it after the last entry of a walk that has visited all. */
    void requireConsistent() throws DamagedException {
        if (!malformed.isEmpty()) {
            throw new DamagedException(malformed);
        }
        long compacted = Math.max(1, revisions.compacted());
        if (gapEnd > compacted) {
            long first = Math.max(gapStart, compacted + 1);
            throw new DamagedException("lacks changes of "
                    + (first == gapEnd ? "revision " + first : "revisions " + first + " to " + gapEnd));
        }
        if (wrongVersion > compacted) {
            throw new DamagedException(
                    "has a change at revision " + wrongVersion + " that does not follow the key's previous version");
        }
    }

    /** The number of keys that exist after the entries so far. */
    public int liveKeys() {
        return live.count();
    }

    /** Only after a walk that has visited all entries. */
    public StoredContradictions contradictions() {
        return contradictions;
    }

    long deletions() {
        return deletions;
    }

    /** The size of all changes. */
    long bytes() {
        return bytes;
    }

    StoredRevisions revisions() {
        return revisions;
    }
}
