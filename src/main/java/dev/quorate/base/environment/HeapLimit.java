package dev.quorate.base.environment;

/**
 * Collects garbage while much data passes through. What is in use during a young collection goes to the old generation, which the
 * serial collector lets grow to its limit before it collects.
 */
public final class HeapLimit {

    private final long maxGarbage;
    private long live;

    /** For a command that reads or writes any number of keys. */
    public HeapLimit() {
        this(64 << 20);
    }

    /** @param maxGarbage in bytes; a large heap gets more, because its collection takes longer */
    public HeapLimit(long maxGarbage) {
        this.maxGarbage = maxGarbage;
    }

    public void enforce() {
        if (used() > live + Math.max(maxGarbage, live / 2)) {
            System.gc();
            live = used();
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
