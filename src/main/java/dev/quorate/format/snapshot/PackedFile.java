package dev.quorate.format.snapshot;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.kernel.output.ByteSize;
import io.airlift.compress.v3.zstd.ZstdJavaInputStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/** Reads the files in a compressed file or an archive, up to a limit. Its reader must never use their names as paths. */
final class PackedFile {
    private static final int BUFFER_BYTES = 1 << 16;

    private final SnapshotFile packed;
    private final Packing format;
    private final long limit;
    private long unpacked;

    /** @param name empty if the file is only compressed */
    record Entry(String name, Instant modified, InputStream content) {}

    /** Takes each file. What it does not read is skipped. */
    @FunctionalInterface
    interface Reader {
        /** Returns whether to go on. */
        boolean take(Entry entry) throws IOException;
    }

    /** @param limit the most bytes to unpack, including those that are skipped */
    PackedFile(SnapshotFile packed, Packing format, long limit) {
        this.packed = packed;
        this.format = format;
        this.limit = limit;
    }

    /** @throws OperatorException if the file is damaged or too large */
    void read(Reader reader) {
        try (InputStream file = new BufferedInputStream(Files.newInputStream(packed.path()), BUFFER_BYTES)) {
            switch (format) {
                case GZIP -> readCompressed(new GZIPInputStream(file, BUFFER_BYTES), reader);
                case ZSTD -> readCompressed(new ZstdJavaInputStream(file), reader);
                case TAR -> readTar(file, reader);
                case ZIP -> readZip(reader);
            }
        } catch (FailureException e) {
            throw e;
        } catch (ClosedByInterruptException e) {
            throw new Interruption(e);
        } catch (IOException | RuntimeException e) {
            String reason = e instanceof EOFException || e.getMessage() == null
                    ? "the file is truncated or damaged"
                    : e.getMessage();
            throw new OperatorException(
                    new Failure(
                            "cannot unpack %s: %s".formatted(packed.shown(), reason),
                            "use another copy of the file, or unpack it manually and specify the snapshot file",
                            ExitCode.ERROR),
                    e);
        }
    }

    /** Reads to the end, where the checksum is. */
    private void readCompressed(InputStream decompressed, Reader reader) throws IOException {
        try (var content = new BufferedInputStream(decompressed, BUFFER_BYTES)) {
            content.mark(Packing.HEAD);
            byte[] head = content.readNBytes(Packing.HEAD);
            content.reset();
            if (!Packing.of(head).equals(Optional.of(Packing.TAR))) {
                offer(new Entry("", Instant.EPOCH, content), reader);
            } else if (readTar(content, reader)) {
                copy(content, OutputStream.nullOutputStream(), packed.path());
            }
        }
    }

    private boolean readTar(InputStream content, Reader reader) throws IOException {
        var archive = new TarArchiveInputStream(content);
        for (TarArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
            count(Packing.HEAD);
            boolean regular = !entry.isDirectory() && !entry.isSymbolicLink() && !entry.isLink();
            if (regular
                    && !offer(
                            new Entry(
                                    entry.getName(), entry.getLastModifiedTime().toInstant(), archive),
                            reader)) {
                return false;
            }
        }
        return true;
    }

    private void readZip(Reader reader) throws IOException {
        try (ZipFile archive = ZipFile.builder().setPath(packed.path()).get()) {
            for (ZipArchiveEntry entry : Collections.list(archive.getEntries())) {
                try (var content = new CheckedInputStream(archive.getInputStream(entry), new CRC32())) {
                    if (!offer(new Entry(entry.getName(), Instant.ofEpochMilli(entry.getTime()), content), reader)) {
                        return;
                    }
                    if (content.getChecksum().getValue() != entry.getCrc()) {
                        throw new IOException("a file in the archive has a wrong checksum");
                    }
                }
            }
        }
    }

    private boolean offer(Entry entry, Reader reader) throws IOException {
        if (!reader.take(entry)) {
            return false;
        }
        copy(entry.content(), OutputStream.nullOutputStream(), packed.path());
        return true;
    }

    /** Writes {@code content} to the new file {@code target}. */
    void extract(InputStream content, Path target) throws IOException {
        try (OutputStream out = create(target)) {
            copy(content, out, target);
        }
    }

    private static OutputStream create(Path target) {
        try {
            return Channels.newOutputStream(PrivateFiles.open(target));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(target, e);
        }
    }

    private void copy(InputStream content, OutputStream out, Path target) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int length = content.read(buffer); length >= 0; length = content.read(buffer)) {
            count(length);
            try {
                out.write(buffer, 0, length);
            } catch (IOException e) {
                throw SnapshotFaults.unwritable(target, e);
            }
        }
    }

    private void count(int bytes) {
        unpacked += bytes;
        if (unpacked > limit) {
            throw refusal("is larger than the limit of " + ByteSize.text(limit) + " when unpacked");
        }
    }

    OperatorException refusal(String what) {
        return OperatorException.of(
                ExitCode.ERROR,
                packed.shown() + " " + what,
                "unpack it manually and specify the snapshot file, or choose another file");
    }
}
