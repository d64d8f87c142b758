package dev.quorate.format.store;

import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;

/** A cursor over the fields of a protobuf message. */
final class ProtobufFields {

    private static final int MAX_VARINT_BYTES = 10;
    private static final int NUMBER = 0;
    private static final int BYTES = 2;

    private final byte[] bytes;
    private final int end;
    private int position;
    private long tag;

    /** The value of a number, or the length of any other field. */
    private long number;

    ProtobufFields(Slice message) {
        this.bytes = message.page();
        this.position = message.offset();
        this.end = message.offset() + message.length();
    }

    /** Moves to the next field; false after the last. */
    boolean next() throws DamagedException {
        if (position == end) {
            return false;
        }
        tag = varint();
        if (field() <= 0) { // as in a sector of zeros
            throw damaged();
        }
        switch ((int) tag & 7) {
            case NUMBER -> number = varint();
            case 1 -> skip(Long.BYTES);
            case BYTES -> skip(varint());
            case 5 -> skip(Integer.BYTES);
            default -> throw damaged();
        }
        return true;
    }

    int field() {
        return (int) (tag >>> 3);
    }

    boolean isNumber() {
        return (tag & 7) == NUMBER;
    }

    boolean isBytes() {
        return (tag & 7) == BYTES;
    }

    long number() {
        return number;
    }

    Slice bytes() {
        return new Slice(bytes, position - (int) number, (int) number);
    }

    private long varint() throws DamagedException {
        long value = 0;
        for (int part = 0; part < MAX_VARINT_BYTES && position < end; part++) {
            byte next = bytes[position++];
            value |= (long) (next & 0x7f) << 7 * part;
            if (next >= 0) {
                return value;
            }
        }
        throw damaged();
    }

    private void skip(long length) throws DamagedException {
        if (length < 0 || length > end - position) {
            throw damaged();
        }
        number = length;
        position += (int) length;
    }

    private static DamagedException damaged() {
        return new DamagedException("has an entry that cannot be read");
    }
}
