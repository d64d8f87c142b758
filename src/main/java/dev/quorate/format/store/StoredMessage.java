package dev.quorate.format.store;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A protobuf message, with its fields by number. */
public final class StoredMessage {

    private static final int MAX_VARINT_BYTES = 10;

    private final byte[] bytes;
    private final int end;
    private final Map<Integer, List<Long>> numbers = new HashMap<>();
    private final Map<Integer, List<Slice>> parts = new HashMap<>();
    private int position;

    private StoredMessage(Slice message) {
        this.bytes = message.page();
        this.position = message.offset();
        this.end = message.offset() + message.length();
    }

    /** @throws DamagedException if {@code message} is not valid protobuf */
    public static StoredMessage of(Slice message) throws DamagedException {
        StoredMessage read = new StoredMessage(message);
        while (read.position < read.end) {
            read.field();
        }
        return read;
    }

    private void field() throws DamagedException {
        long tag = varint();
        int number = (int) (tag >>> 3);
        switch ((int) tag & 7) {
            case 0 -> numbers.computeIfAbsent(number, _ -> new ArrayList<>(1)).add(varint());
            case 1 -> slice(Long.BYTES);
            case 2 -> parts.computeIfAbsent(number, _ -> new ArrayList<>()).add(slice(varint()));
            case 5 -> slice(Integer.BYTES);
            default -> throw damaged();
        }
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

    private Slice slice(long length) throws DamagedException {
        if (length < 0 || length > end - position) {
            throw damaged();
        }
        Slice slice = new Slice(bytes, position, (int) length);
        position += (int) length;
        return slice;
    }

    private static DamagedException damaged() {
        return new DamagedException("has an entry that cannot be read");
    }

    /** The value of a numeric field; 0 if it is not set. */
    public long number(int field) {
        List<Long> found = numbers(field);
        return found.isEmpty() ? 0 : found.getLast();
    }

    /** Every value of a repeated numeric field that is not packed. */
    public List<Long> numbers(int field) {
        return numbers.getOrDefault(field, List.of());
    }

    /** The numbers of the numeric and bytes fields that are set, as a new set. */
    public Set<Integer> fields() {
        Set<Integer> fields = new TreeSet<>(numbers.keySet());
        fields.addAll(parts.keySet());
        return fields;
    }

    /** The value of a bytes field; empty if it is not set. */
    public Bytes bytes(int field) {
        List<Slice> found = parts.getOrDefault(field, List.of());
        return found.isEmpty() ? Bytes.EMPTY : bytes(found.getLast());
    }

    /** Every value of a repeated field. */
    public List<Slice> all(int field) {
        return parts.getOrDefault(field, List.of());
    }

    /** A copy of the bytes of {@code slice}. */
    public static Bytes bytes(Slice slice) {
        return Bytes.wrap(Arrays.copyOfRange(slice.page(), slice.offset(), slice.offset() + slice.length()));
    }
}
