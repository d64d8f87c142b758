package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.snapshot.SnapshotFaults;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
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
            try (OutputStream out = Channels.newOutputStream(PrivateFiles.open(part))) {
                MessageDigest digest = Sha256.digest();
                HostDownload.copy(host, database, new DigestOutputStream(out, digest));
                out.write(digest.digest());
            }
            VerifiedSnapshot snapshot = VerifiedSnapshot.of(part);
            check.accept(snapshot);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            return snapshot.movedTo(file);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }
}
