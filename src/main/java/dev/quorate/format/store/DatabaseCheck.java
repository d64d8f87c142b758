package dev.quorate.format.store;

import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.BoltDatabase.Visitor;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks a database on its own: its tree, and the history of its keys. A valid tree is not enough, because pages have no checksum, and
 * a page that a power cut has left at an older state is as valid as the one that was lost.
 */
public final class DatabaseCheck {

    /** A file is nearly empty if it is this many times as large as its keys and values. */
    private static final int SPARSE = 10;

    private DatabaseCheck() {}

    public static Integrity of(BoltDatabase database) throws IOException {
        try {
            walk(database);
            return new Integrity.Sound(false);
        } catch (DamagedException e) {
            return new Integrity.Damaged(e.what());
        }
    }

    /** Checks {@code database}, and passes its entries to {@code visitors} on the way. The caller judges its contradictions. */
    public static StoredContradictions walk(BoltDatabase database, Visitor... visitors)
            throws IOException, DamagedException {
        var history = new StoredHistory();
        database.walk(Visitor.all(history, Visitor.all(visitors)));
        conclude(database, history);
        return history.contradictions();
    }

    /** The rest of the check, after a walk of {@code database} that has visited {@code history}. */
    public static void conclude(BoltDatabase database, StoredHistory history) throws IOException, DamagedException {
        history.requireConsistent();
        if (history.bytes() >= database.size() / SPARSE) {
            return;
        }
        int before = keysOfPreviousCommit(database, history.revisions().current());
        if (before > history.liveKeys() + history.deletions()) {
            throw new DamagedException("has lost keys in its last commit: it has %d, and had at least %d before"
                    .formatted(history.liveKeys(), before));
        }
    }

    /**
     * If all that is left of a tree is older than the compaction, it has no gap, and looks as if the other keys had been deleted. But
     * etcd commits a deletion before a compaction removes it.
     *
     * <p>A commit that did not finish may have overwritten the previous tree with older or newer pages. So that tree counts only if
     * it is consistent and goes beyond {@code revision}, and only with the keys that it had at {@code revision}.
     */
    private static int keysOfPreviousCommit(BoltDatabase database, long revision) throws IOException {
        try {
            Optional<BoltDatabase> previous = database.previous();
            if (previous.isEmpty()) {
                return 0;
            }
            var history = new StoredHistory();
            var keys = new KeysAt(revision, history);
            previous.get().walk(Visitor.all(keys, history));
            history.requireConsistent();
            return keys.count;
        } catch (DamagedException _) {
            return 0;
        }
    }

    /** Notes the number of keys when the first change after a revision comes. */
    private static final class KeysAt implements Visitor {
        private final long revision;
        private final StoredHistory history;
        private boolean searching;
        private int count;

        KeysAt(long revision, StoredHistory history) {
            this.revision = revision;
            this.history = history;
        }

        @Override
        public void bucket(Slice name) {
            searching = name.is("key");
        }

        @Override
        public void entry(Slice key, Slice value) throws DamagedException {
            if (searching && StoredKeys.revisionOf(key) > revision) {
                count = history.liveKeys();
                searching = false;
            }
        }
    }
}
