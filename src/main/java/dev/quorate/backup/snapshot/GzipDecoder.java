package dev.quorate.backup.snapshot;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Decompresses the output of gzip as it arrives. The JDK's stream would need a thread that waits for it. */
final class GzipDecoder implements AutoCloseable {

    /** The magic number, the method deflate, and no flags: the input of gzip had no name. */
    private static final int PLAIN_HEADER = 0x1f8b0800;

    private final ByteBuffer header = ByteBuffer.allocate(10);
    private final ByteBuffer trailer = ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN);
    private final Inflater inflater = new Inflater(true);
    private final CRC32 checksum = new CRC32();
    private final byte[] buffer = new byte[1 << 16];
    private boolean invalid;

    /** Input with another header gives no output. */
    void decode(byte[] bytes, Consumer<byte[]> output) {
        ByteBuffer input = ByteBuffer.wrap(bytes);
        fill(header, input);
        if (invalid || header.getInt(0) != PLAIN_HEADER) {
            return;
        }
        try {
            inflater.setInput(input);
            for (int length = inflater.inflate(buffer); length > 0; length = inflater.inflate(buffer)) {
                checksum.update(buffer, 0, length);
                output.accept(Arrays.copyOf(buffer, length));
            }
            fill(trailer, input);
        } catch (DataFormatException _) {
            invalid = true;
        }
    }

    private static void fill(ByteBuffer target, ByteBuffer input) {
        while (target.hasRemaining() && input.hasRemaining()) {
            target.put(input.get());
        }
    }

    /** @throws DataFormatException if the output so far may be wrong */
    boolean isComplete() throws DataFormatException {
        boolean complete = !trailer.hasRemaining();
        if (invalid || (complete && trailer.getInt(0) != (int) checksum.getValue())) {
            throw new DataFormatException("invalid compressed data");
        }
        return complete;
    }

    @Override
    public void close() {
        inflater.end();
    }
}
