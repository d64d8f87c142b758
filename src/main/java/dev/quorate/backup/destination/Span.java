package dev.quorate.backup.destination;

import java.time.Instant;

/**
 * Revisions and times of which each can be restored.
 *
 * @param first the snapshot that it begins with
 * @param gap why the time before it cannot be restored; empty if there is no span before it
 */
public record Span(SnapshotName first, long lastRevision, Instant to, String gap) {

    public long firstRevision() {
        return first.revision();
    }

    public Instant from() {
        return first.saved();
    }

    /** Times alone do not decide this, because a later series has earlier times if the clock was set back. */
    public boolean beginsBy(SnapshotName snapshot) {
        return first.series().equals(snapshot.series()) && !first.saved().isAfter(snapshot.saved());
    }

    /** Its last point, as {@link RestorePoint#text}. */
    public String end() {
        return RestorePoint.text(lastRevision, to);
    }
}
