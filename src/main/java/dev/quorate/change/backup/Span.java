package dev.quorate.change.backup;

import java.time.Instant;

/**
 * Revisions and times of which each can be restored.
 *
 * @param gap why the time before it cannot be restored; empty if there is no span before it
 */
public record Span(long firstRevision, Instant from, long lastRevision, Instant to, String gap) {

    /** Its last point, as {@link RestorePoint#text}. */
    public String end() {
        return RestorePoint.text(lastRevision, to);
    }
}
