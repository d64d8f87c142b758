package dev.quorate.session.health;

/** When the disk of a member counts as full. */
public final class DiskRoom {

    /** etcd allocates a file of this size for its write-ahead log, and ends if it cannot. */
    private static final long MIN_FREE = 64L << 20;

    private DiskRoom() {}

    /** @param free in bytes */
    public static boolean isFull(long free) {
        return free < MIN_FREE;
    }
}
