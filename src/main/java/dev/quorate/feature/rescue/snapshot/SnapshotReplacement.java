package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotCompression;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotLineage;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Decides what a new snapshot may replace: only an earlier snapshot that it {@linkplain SnapshotLineage continues}. Any other file is renamed
 * instead of refused, so that an unattended job goes on making backups.
 */
record SnapshotReplacement(StateDirectory stateDirectory) {
    /** An archive can hold other files beside a snapshot. */
    private static final Pattern ARCHIVE = Pattern.compile("\\.(zip|tgz|tar(\\.\\w+)?)$");

    /** Moves {@code file} aside with its manifest, unless the uncompressed snapshot {@code newer} may replace it. */
    void makeRoom(Path file, Path newer, Consumer<String> note) {
        if (file.toFile().length() == 0) {
            return;
        }
        Optional<String> reason = reasonToKeep(file, newer);
        if (reason.isEmpty()) {
            return;
        }
        try {
            StoredSnapshot stored = StoredSnapshot.of(file);
            Path kept = freeName(file, stored.saved());
            Files.move(file, kept);
            if (stored.manifest().isPresent()) {
                Files.move(SnapshotDirectory.manifest(file), SnapshotDirectory.manifest(kept));
            }
            note.accept("warning: the existing %s was renamed to %s, because %s".formatted(file, kept, reason.get()));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    private Optional<String> reasonToKeep(Path file, Path newer) {
        try (OpenedSnapshot older = OpenedSnapshot.of(new SnapshotFile(file), stateDirectory)) {
            if (ARCHIVE.matcher(file.toString()).find() || older.file().isDatabaseCopy()) {
                return Optional.of("it is not a plain snapshot");
            }
            return SnapshotLineage.continues(older.file(), new SnapshotFile(newer))
                    ? Optional.empty()
                    : Optional.of("it is from before a loss of data or a restore, or from another cluster");
        } catch (OperatorException _) {
            return Optional.of("it cannot be read as a snapshot");
        }
    }

    /** The name does not end with {@code .db}, which scripts that rotate backups look for. */
    private static Path freeName(Path file, Instant saved) {
        String suffix = file.toString().endsWith(SnapshotCompression.SUFFIX) ? SnapshotCompression.SUFFIX : "";
        String start = file + ".kept-" + PointInTime.inFileName(saved);
        Path name = Path.of(start + suffix);
        for (int number = 2; Files.exists(name) || Files.exists(SnapshotDirectory.manifest(name)); number++) {
            name = Path.of(start + "-" + number + suffix);
        }
        return name;
    }
}
