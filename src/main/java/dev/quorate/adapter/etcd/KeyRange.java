package dev.quorate.adapter.etcd;

import java.util.Arrays;

/**
 * One key, or the keys from {@code key} (inclusive) to {@code end} (exclusive), encoded as in etcd's RPCs: an empty end
 * means only {@code key}, an end of a single zero byte means all keys from {@code key} on.
 */
public record KeyRange(Bytes key, Bytes end) {

    private static final Bytes ZERO = Bytes.wrap(new byte[] {0});

    public static KeyRange single(Bytes key) {
        return new KeyRange(key, Bytes.EMPTY);
    }

    public static KeyRange between(Bytes key, Bytes end) {
        return new KeyRange(key, end);
    }

    /** All keys that begin with {@code prefix}; an empty prefix means all keys. */
    public static KeyRange prefix(Bytes prefix) {
        if (prefix.isEmpty()) {
            return new KeyRange(ZERO, ZERO);
        }
        return new KeyRange(prefix, endOfPrefix(prefix));
    }

    /** All keys from {@code key} on; an empty key means all keys. */
    public static KeyRange from(Bytes key) {
        return new KeyRange(key.isEmpty() ? ZERO : key, ZERO);
    }

    public static KeyRange all() {
        return new KeyRange(ZERO, ZERO);
    }

    public boolean isSingle() {
        return end.isEmpty();
    }

    /** Whether it contains all keys. */
    public boolean isEverything() {
        return end.equals(ZERO) && key.compareTo(ZERO) <= 0;
    }

    /** The smallest range that contains both this one and {@code other}. */
    public KeyRange with(KeyRange other) {
        Bytes first = key.compareTo(other.key) < 0 ? key : other.key;
        Bytes one = isSingle() ? after(key) : end;
        Bytes two = other.isSingle() ? after(other.key) : other.end;
        if (one.equals(ZERO) || two.equals(ZERO)) {
            return from(first);
        }
        return between(first, one.compareTo(two) > 0 ? one : two);
    }

    public boolean contains(Bytes other) {
        if (isSingle()) {
            return other.equals(key);
        }
        return other.compareTo(key) >= 0 && (end.equals(ZERO) || other.compareTo(end) < 0);
    }

    /** The first key after {@code key}: the key followed by a zero byte. */
    public static Bytes after(Bytes key) {
        return Bytes.wrap(Arrays.copyOf(key.unsafeArray(), key.length() + 1));
    }

    /**
     * The first key after all those that begin with {@code prefix}. If {@code prefix} has only 0xff bytes there is
     * none, and the result is a single zero byte: all keys from the prefix on.
     */
    public static Bytes endOfPrefix(Bytes prefix) {
        byte[] end = prefix.toArray();
        for (int i = end.length - 1; i >= 0; i--) {
            if (end[i] != (byte) 0xff) {
                end[i]++;
                return Bytes.wrap(Arrays.copyOf(end, i + 1));
            }
        }
        return ZERO;
    }
}
