package dev.quorate.format.store;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;

/**
 * An entry of the bucket {@code key}: a put or a deletion. A deletion has only its key.
 *
 * @param sub the number of this change within its revision, from 0
 */
public record StoredChange(
        long revision,
        long sub,
        boolean deletion,
        Slice key,
        long createRevision,
        long modRevision,
        long version,
        Slice value,
        long lease) {

    private static final int SUB = Long.BYTES + 1;

    /** Copies no bytes. The field numbers are those of {@code mvccpb.KeyValue}. */
    public static StoredChange of(Slice key, Slice value) throws DamagedException {
        long revision = StoredKeys.revisionOf(key);
        boolean deletion = StoredKeys.isDeletion(key);
        long sub = new Slice(key.page(), key.offset() + SUB, Long.BYTES).number();
        if (key.at(Long.BYTES) != '_'
                || key.length() != SUB + Long.BYTES + (deletion ? 1 : 0)
                || (revision | sub) < 0) {
            throw new DamagedException("has a key without a revision");
        }
        var none = new Slice(value.page(), value.offset(), 0);
        Slice[] parts = {none, none};
        long[] numbers = new long[7];
        var fields = new ProtobufFields(value);
        while (fields.next()) {
            int field = fields.field();
            if (fields.isBytes() && (field == 1 || field == 5)) {
                parts[field / 5] = fields.bytes();
            } else if (fields.isNumber() && field != 1 && field != 5 && field < numbers.length) {
                numbers[field] = fields.number();
            } else {
                throw new DamagedException("has an entry that cannot be read");
            }
        }
        return new StoredChange(
                revision, sub, deletion, parts[0], numbers[2], numbers[3], numbers[4], parts[1], numbers[6]);
    }
}
