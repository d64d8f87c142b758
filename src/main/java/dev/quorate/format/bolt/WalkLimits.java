package dev.quorate.format.bolt;

/**
 * Limits for one walk. No file that bbolt wrote comes near them. A crafted file could otherwise exhaust the stack or the
 * memory, or make the walk read the same bytes again and again.
 */
final class WalkLimits {

    /** Maximum depth. With only two keys in each page, the largest possible database is 31 levels deep. */
    private static final int DEEPEST = 64;

    /** Maximum size in bytes of all pages from the root to the current one. The largest page may take half of it. */
    private static final long MAX_MEMORY = 256L << 20;

    private final long bytes;
    private int depth;
    private long held;
    private long taken;

    /** @param bytes size of the database */
    WalkLimits(long bytes) {
        this.bytes = bytes;
    }

    void enter(Page page) throws DamagedException {
        depth++;
        held += ownBytes(page);
        if (depth > DEEPEST) {
            throw new DamagedException("has pages more than " + DEEPEST + " levels deep");
        }
        if (held > MAX_MEMORY) {
            throw new DamagedException("has pages of " + (held >> 20) + " MiB on one path to a key");
        }
    }

    void leave(Page page) {
        depth--;
        held -= ownBytes(page);
    }

    /** The bytes that only {@code page} holds: none for an inline page, which is part of another page. */
    private static int ownBytes(Page page) {
        return page.start() == 0 ? page.bytes().length : 0;
    }

    /** Counts the bytes of an entry. Entries of a valid file do not overlap, so together they are no longer than the file. */
    void take(Page.Entry entry) throws DamagedException {
        taken += Page.ELEMENT + entry.key().length() + (long) entry.value().length();
        if (taken > 2 * bytes) {
            throw new DamagedException("has entries that overlap");
        }
    }
}
