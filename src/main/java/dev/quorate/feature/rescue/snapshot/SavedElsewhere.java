package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Remembers the last file that {@code snapshot save} has written outside the cluster's directory. Advice mentions it, but does not choose
 * it: such a file can have been replaced since.
 */
record SavedElsewhere(ClusterDirectory cluster) {
    void remember(Path snapshot) {
        Path file = snapshot.toAbsolutePath().normalize();
        try {
            if (!file.startsWith(cluster.directory()) && Files.isDirectory(cluster.directory())) {
                PrivateFiles.createDirectory(cluster.journal());
                AtomicFile.write(record(), file.toString());
            }
        } catch (IOException _) {
            // The snapshot is complete all the same.
        }
    }

    /** Empty if it is not newer than {@code other}, or no longer exists. */
    Optional<Path> newerThan(LastSnapshot other) {
        return last().filter(found -> found.manifest().isPresent()
                        ? found.revision() > other.revision()
                        : found.saved().isAfter(other.saved()))
                .map(StoredSnapshot::file);
    }

    /** Empty if it no longer exists, or if its manifest does not show that it is still a snapshot of the cluster {@code name}. */
    Optional<StoredSnapshot> stillOf(String name) {
        return last().filter(found -> found.cluster().equals(name));
    }

    private Optional<StoredSnapshot> last() {
        try {
            return Optional.of(StoredSnapshot.of(Path.of(Files.readString(record()))));
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    private Path record() {
        return cluster.path(StateFile.SAVED_ELSEWHERE);
    }
}
