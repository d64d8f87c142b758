package dev.quorate.kernel.output;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Builds a protobuf message without a generated class, field by field in the order of their numbers; zeros are left out (proto3). */
public final class ProtobufMessage {

    /** Small, because every key of a range is a message of its own. */
    private static final int BUFFER_BYTES = 64;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final CodedOutputStream encoder = CodedOutputStream.newInstance(bytes, BUFFER_BYTES);

    @FunctionalInterface
    private interface Write {
        void run() throws IOException;
    }

    /** A number of any integer type, signed or not. */
    public ProtobufMessage number(int field, long value) {
        return value == 0 ? this : write(() -> encoder.writeInt64(field, value));
    }

    public ProtobufMessage bool(int field, boolean value) {
        return number(field, value ? 1 : 0);
    }

    public ProtobufMessage bytes(int field, byte[] value) {
        return value.length == 0 ? this : element(field, value);
    }

    public ProtobufMessage text(int field, String value) {
        return bytes(field, value.getBytes(StandardCharsets.UTF_8));
    }

    /** An embedded message, written even if it is empty. */
    public ProtobufMessage message(int field, ProtobufMessage value) {
        return element(field, value.toArray());
    }

    /** Bytes that are written even if there are none: an element of a list, or a message that is already encoded. */
    public ProtobufMessage element(int field, byte[] value) {
        return write(() -> encoder.writeByteArray(field, value));
    }

    public byte[] toArray() {
        write(encoder::flush);
        return bytes.toByteArray();
    }

    private ProtobufMessage write(Write write) {
        try {
            write.run();
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
    }
}
