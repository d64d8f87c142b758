package dev.quorate.feature.rescue.recover;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/** Writes a compressed tar archive (POSIX ustar) of small files that only their owner can read. */
final class TarFile implements AutoCloseable {

    private static final int BLOCK = 512;
    private static final int CHECKSUM = 148;
    private static final int LONGEST_NAME = 100;

    private final OutputStream out;
    private final Instant time;

    /** @param time when the files were last changed */
    TarFile(OutputStream file, Instant time) throws IOException {
        this.out = new GZIPOutputStream(file);
        this.time = time;
    }

    /** @param name with slashes; at most 100 bytes */
    void add(String name, byte[] content) throws IOException {
        out.write(header(name, content.length));
        out.write(content);
        out.write(new byte[(BLOCK - content.length % BLOCK) % BLOCK]);
    }

    private byte[] header(String name, int size) {
        byte[] header = new byte[BLOCK];
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > LONGEST_NAME) {
            throw new IllegalArgumentException("too long for an archive: " + name);
        }
        put(header, 0, bytes);
        octal(header, 100, 7, 0600);
        octal(header, 108, 7, 0);
        octal(header, 116, 7, 0);
        octal(header, 124, 11, size);
        octal(header, 136, 11, time.getEpochSecond());
        Arrays.fill(header, CHECKSUM, CHECKSUM + 8, (byte) ' ');
        header[156] = '0';
        put(header, 257, "ustar\0".getBytes(StandardCharsets.US_ASCII));
        put(header, 263, "00".getBytes(StandardCharsets.US_ASCII));
        int sum = 0;
        for (byte each : header) {
            sum += each & 0xff;
        }
        octal(header, CHECKSUM, 6, sum);
        header[CHECKSUM + 6] = 0;
        return header;
    }

    private static void octal(byte[] header, int offset, int digits, long number) {
        String text = String.format(Locale.ROOT, "%0" + digits + "o", number);
        put(header, offset, text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void put(byte[] header, int offset, byte[] bytes) {
        System.arraycopy(bytes, 0, header, offset, bytes.length);
    }

    @Override
    public void close() throws IOException {
        out.write(new byte[2 * BLOCK]);
        out.close();
    }
}
