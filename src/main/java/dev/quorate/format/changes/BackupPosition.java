package dev.quorate.format.changes;

import java.time.Instant;

/**
 * How far a continuous backup has got.
 *
 * @param revision the last one that is saved
 * @param complete every change that was acknowledged before this time is saved
 * @param fingerprint of that revision, or {@link #UNKNOWN}
 * @param access the state of users and roles in the newest snapshot, as a number that changes with them, or {@link #UNKNOWN}
 */
public record BackupPosition(long revision, Instant complete, long fingerprint, long access) {

    public static final long UNKNOWN = -1;
}
