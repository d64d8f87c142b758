package dev.quorate.format.store;

import dev.quorate.format.bolt.Slice;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The keys that exist, each with a number that stands for its state. Keeps only a 64-bit hash of each, so that many millions of names
 * need not fit into memory.
 */
final class LiveKeys {

    /** The state of a key that does not exist. */
    static final int ABSENT = 0;

    private long[] hashes = new long[1 << 10];
    private int[] states = new int[hashes.length];
    private int count;

    int count() {
        return count;
    }

    /** Gives {@code key} a state, or deletes it with {@link #ABSENT}. Returns the state that it had. */
    int change(Slice key, int state) {
        long hash = key.fingerprint();
        int slot = slotOf(hash);
        int before = states[slot];
        hashes[slot] = hash;
        states[slot] = state;
        if (before != ABSENT && state == ABSENT) {
            count--;
            closeGap(slot);
        } else if (before == ABSENT && state != ABSENT) {
            count++;
            growIfFull();
        }
        return before;
    }

    /** The slot that contains {@code hash}, or the free slot where it belongs. */
    private int slotOf(long hash) {
        int slot = (int) (hash * 0x9e3779b97f4a7c15L >>> 32) & hashes.length - 1;
        while (states[slot] != ABSENT && hashes[slot] != hash) {
            slot = next(slot);
        }
        return slot;
    }

    private int next(int slot) {
        return slot + 1 & hashes.length - 1;
    }

    /** Moves the entries after {@code slot} to where a lookup finds them. */
    private void closeGap(int slot) {
        for (int at = next(slot); states[at] != ABSENT; at = next(at)) {
            int state = states[at];
            states[at] = ABSENT;
            insert(hashes[at], state);
        }
    }

    private void insert(long hash, int state) {
        int slot = slotOf(hash);
        hashes[slot] = hash;
        states[slot] = state;
    }

    private void growIfFull() {
        if (count <= hashes.length / 4 * 3) {
            return;
        }
        long[] oldHashes = hashes;
        int[] oldStates = states;
        hashes = new long[oldHashes.length * 2];
        states = new int[hashes.length];
        for (int at = 0; at < oldHashes.length; at++) {
            if (oldStates[at] != ABSENT) {
                insert(oldHashes[at], oldStates[at]);
            }
        }
    }

    IntStream states() {
        return Arrays.stream(states).filter(state -> state != ABSENT);
    }
}
