package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.SavedRevision;
import dev.quorate.format.changes.SnapshotHistory;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.store.StoredRevisions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Saves a long backlog of changes from the history in a snapshot. For a watch, etcd reads the whole backlog again for every
 * 1,000 revisions that it sends, and accepts no write meanwhile.
 */
final class SnapshotBacklog {
    /** A shorter backlog costs etcd less than a snapshot. */
    static final long MIN_REVISIONS = 5_000;

    private final ChangeFileWriter writer;
    private final BackupPosition saved;
    private final Instant seen;
    private final List<WatchEvent> events = new ArrayList<>();
    private List<SavedRevision> revisions = new ArrayList<>();
    private long revision;
    private long bytes;

    /** @param seen when the snapshot was complete */
    SnapshotBacklog(ChangeFileWriter writer, BackupPosition saved, Instant seen) {
        this.writer = writer;
        this.saved = saved;
        this.seen = seen;
        this.revision = saved.revision();
    }

    /** @throws GapException if the snapshot lacks a revision after the saved one */
    void copy(SnapshotFile snapshot) {
        SnapshotFaults.reading(snapshot.path(), () -> {
            try (BoltDatabase database = snapshot.open()) {
                StoredRevisions stored = new StoredRevisions();
                database.skim("key", stored);
                if (stored.compacted() > saved.revision()) {
                    throw HistoryCheck.compacted(stored.compacted());
                }
                SnapshotHistory.read(database, this::add);
                return stored;
            }
        });
        finishRevision();
        write();
    }

    private void add(WatchEvent event) {
        long changed = event.keyValue().modRevision();
        if (changed <= saved.revision()) {
            return;
        }
        if (changed > revision + 1) {
            throw new GapException("revision " + (revision + 1) + " is missing from the cluster's history");
        }
        if (changed > revision) {
            finishRevision();
            revision = changed;
        }
        events.add(event);
    }

    private void finishRevision() {
        if (events.isEmpty()) {
            return;
        }
        revisions.add(new SavedRevision(revision, saved.complete(), seen, events));
        bytes += revisions.getLast().size();
        events.clear();
        if (bytes >= ReceivedChanges.MAX_BYTES) {
            write();
        }
    }

    private void write() {
        if (revisions.isEmpty()) {
            return;
        }
        SavedRevision last = revisions.getLast();
        var position = new BackupPosition(last.revision(), saved.complete(), last.fingerprint(), saved.access());
        writer.writeUnchecked(new ChangeBatch(position, revisions, Map.of()));
        revisions = new ArrayList<>();
        bytes = 0;
    }
}
