package dev.quorate.feature.data.mirror;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;

/**
 * What to mirror, and how.
 *
 * @param prefix of the keys
 * @param destinationPrefix replaces {@code prefix} at the destination
 * @param revision to continue from; if it is 1 or less, all keys are copied first
 * @param transactionSize maximum number of operations in one transaction
 */
record MirrorRequest(Bytes prefix, Bytes destinationPrefix, long revision, int transactionSize) {

    KeyRange range() {
        return KeyRange.prefix(prefix);
    }

    /** Whether the existing keys are copied first. */
    boolean copies() {
        return revision <= 1;
    }

    /** Whether the mirror would copy its own writes if source and destination were the same cluster. */
    boolean meetsItself() {
        return destinationPrefix.startsWith(prefix);
    }

    /** The name of {@code key} at the destination. */
    Bytes renamed(Bytes key) {
        if (prefix.equals(destinationPrefix)) {
            return key;
        }
        int kept = key.length() - prefix.length();
        byte[] renamed = new byte[destinationPrefix.length() + kept];
        System.arraycopy(destinationPrefix.unsafeArray(), 0, renamed, 0, destinationPrefix.length());
        System.arraycopy(key.unsafeArray(), prefix.length(), renamed, destinationPrefix.length(), kept);
        return Bytes.wrap(renamed);
    }
}
