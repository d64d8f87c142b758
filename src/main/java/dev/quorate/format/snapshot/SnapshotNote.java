package dev.quorate.format.snapshot;

import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Text that a snapshot carries between the last page of its database and its SHA-256.
 *
 * <p>So it stays with the file however that is copied or compressed, and the checksum covers it. bbolt treats that space as unused: a
 * restore overwrites the note, and no later snapshot of the cluster has it.
 */
public final class SnapshotNote {

    private static final byte[] MAGIC = "quorate note 1\n\0".getBytes(StandardCharsets.US_ASCII);
    private static final int PAGE = 4096;

    private final byte[] compressed;

    /** Writes the text of a note. */
    @FunctionalInterface
    public interface Text {
        void writeTo(Writer out) throws IOException;
    }

    private SnapshotNote(byte[] compressed) {
        this.compressed = compressed;
    }

    /** @param database ends with its last page */
    public static void append(Path database, Text text) throws IOException {
        Files.write(database, MAGIC, StandardOpenOption.APPEND);
        try (Writer out = new BufferedWriter(new OutputStreamWriter(
                new GZIPOutputStream(Files.newOutputStream(database, StandardOpenOption.APPEND), 1 << 16),
                StandardCharsets.UTF_8))) {
            text.writeTo(out);
        }
        Files.write(database, new byte[Math.floorMod(-Files.size(database), PAGE)], StandardOpenOption.APPEND);
    }

    /** @param end the size of the database in {@code file} */
    static Optional<SnapshotNote> in(SeekableByteChannel file, long end) throws IOException {
        if (file.size() < end + MAGIC.length + TrailingDigest.LENGTH) {
            return Optional.empty();
        }
        InputStream rest = Channels.newInputStream(file.position(end));
        return Arrays.equals(rest.readNBytes(MAGIC.length), MAGIC)
                ? Optional.of(new SnapshotNote(rest.readAllBytes()))
                : Optional.empty();
    }

    public InputStream open() throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(compressed), 1 << 16);
    }
}
