package dev.quorate.format.salvage;

import dev.quorate.format.bolt.Slice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Where a value is in a file, so that values need not fit into memory. */
record ValueLocation(FileChannel file, long position, int length, int checksum) {
    static ValueLocation of(FileChannel file, long position, Slice value) {

        return new ValueLocation(file, position, value.length(), (int) value.lengthAndChecksum());
    }

    /** Its {@link Slice#lengthAndChecksum}. */
    long fingerprint() {
        return (long) length << Integer.SIZE | Integer.toUnsignedLong(checksum);
    }

    byte[] read() {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        try {
            while (bytes.hasRemaining()) {
                if (file.read(bytes, position + bytes.position()) < 0) {
                    throw new IOException("unexpected end of file");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.array();
    }
}
