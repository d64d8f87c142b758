package dev.quorate.backup.snapshot;

import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.snapshot.SnapshotFaults;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPOutputStream;

/** Compresses a snapshot with gzip, which every host can decompress. */
public final class SnapshotCompression {
    public static final String SUFFIX = ".gz";

    private static final int BUFFER_BYTES = 1 << 16;

    private SnapshotCompression() {}

    /** Writes {@code target}, which appears only when it is complete, and a manifest for it if {@code plain} has one. */
    public static void compress(Path plain, Path target, Consumer<String> note) {
        Optional<SnapshotManifest> manifest =
                SnapshotFaults.reading(plain, () -> StoredSnapshot.of(plain)).manifest();
        try {
            AtomicFile.replace(target, draft -> {
                try (OutputStream file = Channels.newOutputStream(PrivateFiles.open(draft));
                        OutputStream out = new GZIPOutputStream(file, BUFFER_BYTES)) {
                    Files.copy(plain, out);
                }
            });
            if (manifest.isPresent()) {
                manifest.get().withSize(Files.size(target)).writeBeside(target, note);
            }
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(target, e);
        }
    }
}
