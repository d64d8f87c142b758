package dev.quorate.format.salvage;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.kernel.output.ProtobufMessage;
import java.nio.ByteBuffer;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the bucket {@code key}, as it was found in a file or derived from the log.
 *
 * @param sub its number within the revision
 * @param key empty in the entry with which a restore raises the revision
 * @param value null for a deletion
 * @param doubt null if it is certain
 */
record FoundChange(
        long revision,
        int sub,
        Bytes key,
        @Nullable ValueLocation value,
        long created,
        long version,
        long lease,
        @Nullable Doubt doubt) {
    static final Comparator<FoundChange> IN_ORDER =
            Comparator.comparingLong(FoundChange::revision).thenComparingInt(FoundChange::sub);

    /** Far above any real revision, and far from an overflow. */
    static final long HIGHEST_REVISION = Long.MAX_VALUE - (1L << 40);

    private static final int KEY_BYTES = 17;

    static FoundChange deletion(long revision, int sub, Bytes key) {
        return new FoundChange(revision, sub, key, null, 0, 0, 0, null);
    }

    /** Whether {@code key} has the form of a key in the bucket {@code key}. */
    static boolean isRevision(Slice key) {
        return (key.length() == KEY_BYTES || (key.length() == KEY_BYTES + 1 && StoredKeys.isDeletion(key)))
                && key.at(Long.BYTES) == '_'
                && key.number() > 0
                && key.number() < HIGHEST_REVISION
                && subOf(key) >>> (Integer.SIZE - 1) == 0;
    }

    static long subOf(Slice key) {
        return new Slice(key.page(), key.offset() + Long.BYTES + 1, Long.BYTES).number();
    }

    /** The key of an entry of the bucket {@code key}, and the value of a compaction in the bucket {@code meta}. */
    static byte[] revisionKey(long revision, long sub, boolean deletion) {
        ByteBuffer key = ByteBuffer.allocate(KEY_BYTES + (deletion ? 1 : 0))
                .putLong(revision)
                .put((byte) '_')
                .putLong(sub);
        return (deletion ? key.put((byte) 't') : key).array();
    }

    boolean isDeletion() {
        return value == null;
    }

    long fingerprint() {
        return value == null ? -1 : value.fingerprint();
    }

    FoundChange with(@Nullable Doubt other) {
        return new FoundChange(revision, sub, key, value, created, version, lease, other);
    }

    FoundChange withValue(ValueLocation other) {
        return new FoundChange(revision, sub, key, other, created, version, lease, doubt);
    }

    boolean hasContentOf(FoundChange other) {
        return key.equals(other.key)
                && fingerprint() == other.fingerprint()
                && created == other.created
                && version == other.version
                && lease == other.lease;
    }

    /** The value of its entry. */
    byte[] encoded() {
        ProtobufMessage message = new ProtobufMessage().bytes(1, key.unsafeArray());
        if (value != null && !key.isEmpty()) {
            message.number(2, created)
                    .number(3, revision)
                    .number(4, version)
                    .bytes(5, value.read())
                    .number(6, lease);
        }
        return message.toArray();
    }
}
