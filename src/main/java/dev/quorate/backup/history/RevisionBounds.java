package dev.quorate.backup.history;

import dev.quorate.backup.snapshot.SnapshotManifest;
import java.time.Instant;

/** What is known of a cluster's revision: it was at most {@code highest} until one time, and at least {@code revision} from another. */
record RevisionBounds(Instant until, long highest, Instant from, long revision) {

    /** {@code revision} was the newest at {@code time}. */
    static RevisionBounds newest(Instant time, long revision) {
        return new RevisionBounds(time, revision, time, revision);
    }

    /** {@code revision} was the newest at some moment of the second that begins at {@code second}. */
    static RevisionBounds inSecond(Instant second, long revision) {
        return new RevisionBounds(second, revision, second.plusSeconds(1), revision);
    }

    static RevisionBounds of(SnapshotManifest manifest) {
        return inSecond(manifest.saved(), manifest.revision());
    }

    /** {@code revision} was made at {@code time}. */
    static RevisionBounds made(Instant time, long revision) {
        return new RevisionBounds(time.minusNanos(1), revision - 1, time, revision);
    }
}
