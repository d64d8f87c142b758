package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.base.files.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * A summary of a set of keys with their values, versions, revisions and leases. It does not depend on their order.
 *
 * @param sum of the {@link #hash} of each key
 */
public record KeyDigest(long keys, long sum) {
    public static final KeyDigest EMPTY = new KeyDigest(0, 0);

    public static KeyDigest of(Iterable<KeyValue> keys) {
        KeyDigest digest = EMPTY;
        for (KeyValue key : keys) {
            digest = digest.plus(hash(key));
        }
        return digest;
    }

    KeyDigest plus(long hash) {
        return new KeyDigest(keys + 1, sum + hash);
    }

    /** A hash of all fields of {@code key}. It is never 0. */
    public static long hash(KeyValue key) {
        MessageDigest digest = Sha256.digest();
        digest.update(ByteBuffer.allocate(5 * Long.BYTES)
                .putLong(key.key().length())
                .putLong(key.createRevision())
                .putLong(key.modRevision())
                .putLong(key.version())
                .putLong(key.lease())
                .flip());
        digest.update(key.key().unsafeArray());
        return ByteBuffer.wrap(digest.digest(key.value().unsafeArray())).getLong() | 1;
    }
}
