package dev.quorate.backup.agent;

/**
 * Keeps the memory of a backup agent small. The serial collector grows the heap up to its maximum before it collects old objects,
 * and changes that wait for their write become old.
 */
final class HeapLimit {

    private static final long MOST_GARBAGE = 24 << 20;

    private long live;

    void enforce() {
        if (used() > live + MOST_GARBAGE) {
            System.gc();
            live = used();
        }
    }

    private static long used() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
