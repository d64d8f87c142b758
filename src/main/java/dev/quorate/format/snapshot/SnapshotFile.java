package dev.quorate.format.snapshot;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.ByteProgress;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.UnreadableBlocks;
import dev.quorate.format.store.HistoryHash;
import dev.quorate.format.store.StoredRevisions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A snapshot file on this machine.
 *
 * @param shown the file that messages name: the compressed file or archive, if this one was unpacked from it
 */
public record SnapshotFile(Path path, Path shown) {

    private static final int BUFFER_BYTES = 1 << 18;

    /**
     * The result of reading the whole file.
     *
     * @param contradiction damage with which etcd still starts, to follow the name of the file
     */
    public record Inspection(
            SnapshotStatus status, long pages, Optional<EtcdVersion> clusterVersion, Optional<String> contradiction) {}

    public SnapshotFile(Path path) {
        this(path, path);
    }

    /** The file with the path {@code word}, which must exist. */
    public static SnapshotFile existing(String word) {
        Path path = Path.of(word);
        SnapshotFaults.requireFile(path);
        return new SnapshotFile(path);
    }

    /** Reads the whole database and checks it. Does not check the SHA-256 at the end of the file. */
    public Inspection inspect() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                Contents contents = new Contents();
                contents.check(database);
                return new Inspection(
                        contents.status(database.size()),
                        database.pages(),
                        contents.clusterVersion(),
                        contents.contradiction());
            }
        });
    }

    /**
     * Hashes the key history up to {@code revision}, or all of it for 0.
     *
     * @throws OperatorException if the revision is compacted or in the future
     */
    public HistoryHash historyHash(long revision) {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                Contents contents = new Contents();
                StoredRevisions stored = new StoredRevisions();
                database.skim("key", BoltDatabase.Visitor.all(contents, stored));
                contents.requireEtcd();
                return HistoryHash.of(database, requireRevision(revision, stored), stored.compacted());
            }
        });
    }

    /** {@code revision}, or the newest for 0. */
    long requireRevision(long revision, StoredRevisions stored) {
        long first = Math.max(1, stored.compacted());
        long wanted = revision == 0 ? stored.current() : revision;
        if (wanted < first || wanted > stored.current()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    shown + " does not contain revision " + wanted,
                    "choose a revision from " + first + " to " + stored.current());
        }
        return wanted;
    }

    /** Checks first what kind of file it is, so that another program's file is not reported as a damaged snapshot. */
    public BoltDatabase open() throws IOException, DamagedException {
        Optional<ForeignFile> foreign = ForeignFile.at(path);
        if (foreign.isPresent()) {
            throw SnapshotFaults.foreign(shown, foreign.get());
        }
        return BoltDatabase.open(path);
    }

    /** Checks the SHA-256 at the end of the file, and returns it in hexadecimal. */
    public String checkedDigest() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                if (!TrailingDigest.within(Files.size(path))) {
                    new Contents().check(database); // damage matters more, and needs other advice
                    throw SnapshotFaults.withoutDigest(shown);
                }
                return checked(digest(), database.size());
            }
        });
    }

    private static String checked(TrailingDigest.Result result, long size) throws DamagedException {
        if (!result.right()) {
            throw new DamagedException("was damaged or changed after it was saved: the SHA-256 of its " + size
                    + " bytes is " + result.sha256() + ", which does not match the checksum stored in the file");
        }
        return result.sha256();
    }

    /** Whether it is a whole number of pages, without a SHA-256 after them, as {@code member/snap/db} is. */
    public boolean isDatabaseCopy() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                return Files.size(path) % database.pageSize() == 0;
            }
        });
    }

    /** The SHA-256 of the whole file, in hexadecimal. */
    public String sha256() {
        return SnapshotFaults.reading(shown, () -> {
            MessageDigest digest = Sha256.digest();
            readAll("computing the checksum", digest::update);
            return HexFormat.of().formatHex(digest.digest());
        });
    }

    /** The revision of the newest key, to which a restore adds its {@code --bump-revision}. Reads only a few pages. */
    public long newestRevision() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                Contents contents = new Contents();
                database.skim("key", contents);
                return contents.status(database.size()).revision();
            }
        });
    }

    /** The revision that a member with this data reports, which after a compaction may be above {@link #newestRevision}. */
    public long currentRevision() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open()) {
                StoredRevisions stored = new StoredRevisions();
                database.skim("key", stored);
                return stored.current();
            }
        });
    }

    /** Reads only a few pages, and the note. */
    public Optional<SnapshotNote> note() {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = open();
                    FileChannel channel = FileChannel.open(path)) {
                return SnapshotNote.in(channel, database.size());
            }
        });
    }

    /** Checks the SHA-256 if there is one: a copy from a data directory has none. */
    public void requireUnchanged() {
        if (SnapshotFaults.reading(shown, () -> TrailingDigest.within(Files.size(path)))) {
            checkedDigest();
        }
    }

    private TrailingDigest.Result digest() throws IOException {
        TrailingDigest digest = new TrailingDigest();
        readAll("verifying the checksum", digest::update);
        return digest.end();
    }

    private void readAll(String activity, Consumer<ByteBuffer> parts) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
                ByteProgress progress = ByteProgress.begin(activity, channel.size())) {
            for (long position = 0; UnreadableBlocks.read(channel, buffer, position) >= 0; ) {
                position += buffer.position();
                progress.add(buffer.position());
                parts.accept(buffer.flip());
                buffer.clear();
            }
        }
    }
}
