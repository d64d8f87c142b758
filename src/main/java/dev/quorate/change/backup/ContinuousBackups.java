package dev.quorate.change.backup;

import dev.quorate.change.snapshot.LocalStorage;
import dev.quorate.session.QuorateHome;
import dev.quorate.session.Sessions;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds and opens the places of continuous backups. */
public record ContinuousBackups(QuorateHome home, Sessions sessions, SnapshotLocations locations) {

    /** The places of the cluster in use, as an operator types them. */
    public KnownPlaces known() {
        return KnownPlaces.of(home, sessions.current());
    }

    /** Whether {@code word} names a directory, here or elsewhere, and not a snapshot file. */
    public boolean isPlace(String word) {
        Path path = Path.of(locations.folder().resolved(word));
        if (Files.exists(path)) {
            return Files.isDirectory(path)
                    && !Series.among(new LocalStorage(path).sizes().keySet()).isEmpty();
        }
        return word.matches("[^/]+:.*") && !word.endsWith(".db");
    }

    /** @throws OperatorException if it cannot be read */
    public BackupPlace open(String word) throws InterruptedException {
        return new BackupPlace(locations.directory(word), home);
    }
}
