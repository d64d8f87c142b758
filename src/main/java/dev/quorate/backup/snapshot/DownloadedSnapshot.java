package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes a snapshot of the database file of a stopped member: a copy with its SHA-256 at the end, as etcd writes it. */
public final class DownloadedSnapshot {

    private DownloadedSnapshot() {}

    /**
     * Copies {@code database} from {@code host}. The file appears when it is complete.
     *
     * @param check throws if the snapshot cannot be used
     */
    public static VerifiedSnapshot save(Host host, Path database, Path file, Consumer<VerifiedSnapshot> check)
            throws InterruptedException {
        Path part = file.resolveSibling(file.getFileName() + ".part");
        try {
            PrivateFiles.createDirectory(file.toAbsolutePath().resolveSibling(""));
            Files.deleteIfExists(part);
            Optional<String> sha256 = download(host, database, part);
            if (sha256.isEmpty()) {
                Files.delete(part);
                throw OperatorException.of(
                        ExitCode.IO,
                        "the copy of %s from %s has another SHA-256 checksum than the file"
                                .formatted(database, host.name()),
                        Hint.fix("check that no etcd is using the file").plus(", and ", Hint.AGAIN));
            }
            VerifiedSnapshot snapshot = VerifiedSnapshot.of(SnapshotFile.existing(part.toString()), sha256::get);
            check.accept(snapshot);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            return snapshot.movedTo(file);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    /** Returns the checksum; empty if the transfer has changed the file. The one that is appended here cannot show a fault of the transfer, so the host computes one meanwhile. */
    private static Optional<String> download(Host host, Path database, Path part)
            throws IOException, InterruptedException {
        try (Pending<String> onHost = Pending.of(true, () -> host.files().sha256(database));
                OutputStream out = Channels.newOutputStream(PrivateFiles.open(part))) {
            MessageDigest digest = Sha256.digest();
            HostDownload.copy(host, database, new DigestOutputStream(out, digest));
            byte[] sum = digest.digest();
            out.write(sum);
            return Optional.of(HexFormat.of().formatHex(sum)).filter(onHost.get()::equals);
        } catch (OperatorException e) {
            Files.deleteIfExists(part);
            throw e;
        }
    }
}
