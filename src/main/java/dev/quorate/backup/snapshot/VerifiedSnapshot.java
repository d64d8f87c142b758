package dev.quorate.backup.snapshot;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * An undamaged snapshot, with what an operator must know before it replaces the data of a cluster. Of a
 * {@link RemoteSnapshot}, only a host checks that it is undamaged.
 *
 * @param sha256 of the database, in hexadecimal
 * @param saved when it was saved
 * @param revision of the newest key
 * @param lastIndex index of the last raft log entry that it contains
 * @param size of the database in bytes
 * @param version of the cluster it is from; empty if the file does not say
 * @param authentication whether authentication was on, so that users and passwords of that time are restored
 * @param prefixes the first parts of its keys
 * @param contradiction damage with which etcd still starts, to follow the name of the file
 */
public record VerifiedSnapshot(
        Path file,
        String sha256,
        Instant saved,
        long revision,
        long lastIndex,
        long size,
        Optional<EtcdVersion> version,
        boolean authentication,
        List<Bytes> prefixes,
        Optional<String> contradiction) {

    public VerifiedSnapshot {
        prefixes = List.copyOf(prefixes);
    }

    public VerifiedSnapshot(
            Path file,
            String sha256,
            Instant saved,
            long revision,
            long lastIndex,
            long size,
            Optional<EtcdVersion> version,
            boolean authentication,
            List<Bytes> prefixes) {
        this(file, sha256, saved, revision, lastIndex, size, version, authentication, prefixes, Optional.empty());
    }

    /**
     * Reads the whole of {@code file}.
     *
     * @throws OperatorException if it is missing, damaged or not a snapshot
     */
    public static VerifiedSnapshot of(Path file) {
        return of(SnapshotFile.existing(file.toString()));
    }

    public static VerifiedSnapshot of(SnapshotFile snapshot) {
        return of(snapshot, snapshot::checkedDigest);
    }

    /** Like {@link #of(Path)}, but also takes a copy of a member's database. That has no SHA-256, so only its pages are checked. */
    public static VerifiedSnapshot ofSnapshotOrDatabase(Path file) {
        return ofSnapshotOrDatabase(SnapshotFile.existing(file.toString()));
    }

    public static VerifiedSnapshot ofSnapshotOrDatabase(SnapshotFile snapshot) {
        return of(snapshot, snapshot.isDatabaseCopy() ? snapshot::sha256 : snapshot::checkedDigest);
    }

    /** Checks a database that nothing else uses, and makes it a snapshot by appending its SHA-256. */
    public static VerifiedSnapshot completing(Path database) {
        var file = new SnapshotFile(database);
        VerifiedSnapshot snapshot = of(file, file::sha256);
        try {
            Files.write(database, HexFormat.of().parseHex(snapshot.sha256), StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(database, e);
        }
        return snapshot;
    }

    /**
     * Writes the manifest of a snapshot that was made from older data. Without one, the file's time would make it look like the newest.
     *
     * @param clusterId 0 if it is not known
     */
    public StoredSnapshot withManifest(Instant time, String cluster, long clusterId, long currentRevision) {
        try {
            var manifest = new SnapshotManifest(
                    time.truncatedTo(ChronoUnit.SECONDS),
                    cluster,
                    clusterId == 0 ? "" : Long.toHexString(clusterId),
                    "",
                    "",
                    "",
                    version.map(EtcdVersion::toString).orElse(""),
                    "",
                    currentRevision,
                    Files.size(file),
                    sha256,
                    authentication,
                    List.of());
            AtomicFile.write(SnapshotDirectory.manifest(file), manifest.json());
            return StoredSnapshot.of(file);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    public VerifiedSnapshot movedTo(Path moved) {
        return new VerifiedSnapshot(
                moved, sha256, saved, revision, lastIndex, size, version, authentication, prefixes, contradiction);
    }

    /** Checks the structure while the checksum is computed. A wrong checksum is reported first, because it explains the rest. */
    static VerifiedSnapshot of(SnapshotFile snapshot, Supplier<String> digest) {
        var summary = new FutureTask<>(() -> SnapshotSummary.of(snapshot));
        Daemons.start("snapshot summary", summary);
        try {
            return of(snapshot, digest.get(), summary.get());
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e);
        } finally {
            summary.cancel(true);
        }
    }

    private static VerifiedSnapshot of(SnapshotFile snapshot, String sha256, SnapshotSummary contents) {
        Path file = snapshot.path();
        Path stored = Files.exists(snapshot.shown()) ? snapshot.shown() : file;
        Instant saved =
                SnapshotFaults.reading(stored, () -> StoredSnapshot.of(stored).saved());
        return of(file, sha256, saved, contents);
    }

    static VerifiedSnapshot of(Path file, String sha256, Instant saved, SnapshotSummary contents) {
        return new VerifiedSnapshot(
                file,
                sha256,
                saved,
                contents.status().revision(),
                contents.cluster().consistentIndex(),
                contents.status().totalSize(),
                contents.status().storageVersion().or(contents.cluster()::clusterVersion),
                contents.cluster().authentication(),
                contents.prefixes(),
                contents.contradiction());
    }
}
