package dev.quorate.session.undo;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.Keys;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.environment.NamedFile;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.kernel.output.ByteSize;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The keys that one {@code del} removed, so that they can be restored after etcd has compacted its history. The file has a
 * heading, the cluster's ID, the range, each key with its value and lease, an empty key and a checksum. Only its owner can read it.
 */
public record UndoFile(Path path) {
    private static final String HEADING = "quorate undo file 1";
    private static final String EXTENSION = ".undo";
    private static final int KEPT = 10;
    private static final Duration KEPT_AT_LEAST = Duration.ofDays(3);
    private static final long LARGEST = 1_000_000_000;
    private static final ResponseHeader NO_HEADER = new ResponseHeader(0, 0, 0, 0);

    static UndoFile in(Path directory, long cluster, long revision) {
        return new UndoFile(directory.resolve(Long.toHexString(cluster) + "-" + revision + EXTENSION));
    }

    /**
     * Writes it whole or not at all, then removes the old undo files of its directory.
     *
     * @throws IOException also if it would take more than 1 GB, or half of the free space
     */
    public void write(long cluster, KeyRange range, Iterable<KeyValue> deleted) throws IOException {
        Path directory = Objects.requireNonNull(path.getParent());
        PrivateFiles.createDirectory(directory);
        AtomicFile.replace(path, draft -> write(draft, cluster, range, deleted));
        try (Stream<Path> files = Files.list(directory)) {
            Comparator<Path> oldestFirst =
                    Comparator.comparingLong(file -> file.toFile().lastModified());
            for (Path old : files.filter(file -> file.toString().endsWith(EXTENSION) && !file.equals(path))
                    .sorted(oldestFirst.reversed())
                    .skip(KEPT - 1)
                    .filter(file ->
                            file.toFile().lastModified() < path.toFile().lastModified() - KEPT_AT_LEAST.toMillis())
                    .toList()) {
                Files.deleteIfExists(old);
            }
        }
    }

    private static void write(Path file, long cluster, KeyRange range, Iterable<KeyValue> deleted) throws IOException {
        CRC32 checksum = new CRC32();
        try (var out = new DataOutputStream(new CheckedOutputStream(
                new BufferedOutputStream(Channels.newOutputStream(PrivateFiles.open(file))), checksum))) {
            long room = Math.min(LARGEST, file.toFile().getUsableSpace() / 2);
            out.writeUTF(HEADING);
            out.writeLong(cluster);
            write(out, range.key());
            write(out, range.end());
            for (KeyValue each : deleted) {
                write(out, each.key());
                write(out, each.value());
                out.writeLong(each.lease());
                if (out.size() > room) {
                    throw new IOException("the file would be larger than " + ByteSize.text(room));
                }
            }
            write(out, Bytes.EMPTY);
            out.writeLong(checksum.getValue());
        }
    }

    private static void write(DataOutputStream out, Bytes bytes) throws IOException {
        out.writeInt(bytes.length());
        out.write(bytes.unsafeArray());
    }

    /** Whether it exists and is from a deletion of {@code range}. */
    public boolean holds(KeyRange range) {
        return Files.exists(path) && origin().range().equals(range);
    }

    /** The changes that undo the deletion, for keys that nobody has created since. */
    public KeyChanges.Source undone() {
        return () -> new KeyChanges(new RangePages(NO_HEADER, 0, false, List.of()), pages());
    }

    /** The changes that give its keys their values again, whatever they are now. Other keys are kept. */
    public KeyChanges.Source restored(Keys keys) {
        return KeyChanges.fromNow(keys, origin().range(), this::pages).withoutDeletions();
    }

    /** The ID of the cluster that its keys were deleted from. */
    public long cluster() {
        return origin().cluster();
    }

    private record Origin(long cluster, KeyRange range) {}

    private Origin origin() {
        try (Content content = new Content(path)) {
            return content.origin();
        }
    }

    private RangePages pages() {
        Content content = new Content(path);
        content.origin();
        Iterable<KeyValue> keys = () -> Stream.generate(content::next)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .iterator();
        return new RangePages(NO_HEADER, 0, false, keys, content::close);
    }

    /** Reads a file from its beginning. Damage is found at its end at the latest, which the preview of a restore reaches. */
    private static final class Content implements AutoCloseable {
        private final Path path;
        private final CRC32 checksum = new CRC32();
        private final DataInputStream in;

        Content(Path path) {
            this.path = path;
            try {
                in = new DataInputStream(
                        new CheckedInputStream(new BufferedInputStream(NamedFile.open(path)), checksum));
            } catch (IOException _) {
                throw OperatorException.of(
                        ExitCode.IO,
                        "cannot open the undo file " + path,
                        "check the file name; old undo files are deleted automatically");
            }
        }

        Origin origin() {
            try {
                if (!in.readUTF().equals(HEADING)) {
                    throw damaged();
                }
                return new Origin(in.readLong(), new KeyRange(bytes(), bytes()));
            } catch (IOException _) {
                throw damaged();
            }
        }

        Optional<KeyValue> next() {
            try {
                Bytes key = bytes();
                if (!key.isEmpty()) {
                    return Optional.of(new KeyValue(key, bytes(), 0, 0, 0, in.readLong()));
                }
                if (checksum.getValue() != in.readLong()) {
                    throw damaged();
                }
                return Optional.empty();
            } catch (IOException _) {
                throw damaged();
            }
        }

        private Bytes bytes() throws IOException {
            int length = in.readInt();
            if (length < 0) {
                throw damaged();
            }
            return Bytes.wrap(in.readNBytes(length));
        }

        private OperatorException damaged() {
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    path + " is damaged, or is not an undo file",
                    "restore the keys with kv revert KEY --rev N or snapshot put-back instead");
        }

        @Override
        public void close() {
            try {
                in.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
