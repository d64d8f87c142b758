package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.snapshot.LastSnapshot;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Remembers the last file that {@code snapshot save} has written outside the cluster's directory. Advice mentions it, but does not choose
 * it: such a file can have been replaced since.
 */
record SavedElsewhere(ClusterDirectory cluster) {
    void remember(Path snapshot) {
        Path file = snapshot.toAbsolutePath().normalize();
        if (!file.startsWith(cluster.directory()) && Files.isDirectory(cluster.directory())) {
            cluster.state(StateFile.SAVED_ELSEWHERE).write(file.toString());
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
        Optional<Path> file = cluster.state(StateFile.SAVED_ELSEWHERE)
                .read(text -> Optional.of(Path.of(text)))
                .value();
        try {
            return file.isEmpty() ? Optional.empty() : Optional.of(StoredSnapshot.of(file.get()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
