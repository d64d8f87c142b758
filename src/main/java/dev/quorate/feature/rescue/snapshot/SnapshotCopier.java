package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Copies a snapshot with its manifest. It passes through this machine, where it is verified. */
record SnapshotCopier(StateDirectory home) {

    /**
     * Does not copy the snapshot again if {@code target} has it already.
     *
     * @throws OperatorException if it is damaged, or {@code target} has a different file of that name
     */
    void copy(SnapshotLocations.Found source, SnapshotStorage target) throws InterruptedException {
        StoredSnapshot snapshot = source.snapshot();
        try (WorkDirectory work = WorkDirectory.in(home)) {
            Path file = source.storage().fetch(snapshot.name(), work.path());
            String digest = verified(file, source.location(), "choose another snapshot; nothing was copied");
            Optional<String> present = target.sha256(snapshot.name());
            if (present.isEmpty()) {
                target.store(file, snapshot.name());
            } else if (!present.get().equals(LocalStorage.sha256Of(file))) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        target.location(snapshot.name()) + " already exists with different content",
                        "choose another directory; a snapshot is never overwritten");
            }
            if (snapshot.manifest()
                    .filter(manifest -> manifest.sha256().equals(digest))
                    .isPresent()) {
                target.store(source.storage().fetch(snapshot.manifestName(), work.path()), snapshot.manifestName());
            }
        }
    }

    /**
     * Fetches and verifies the newest snapshot of each cluster that is to lose {@code expired} ones.
     *
     * @throws OperatorException if one is damaged
     */
    void verifyNewest(SnapshotStorage storage, List<StoredSnapshot> expired) throws InterruptedException {
        Set<List<String>> clusters =
                expired.stream().map(StoredSnapshot::origin).collect(Collectors.toCollection(HashSet::new));
        for (StoredSnapshot snapshot : storage.newestFirst()) {
            if (clusters.remove(snapshot.origin())) {
                try (WorkDirectory work = WorkDirectory.in(home)) {
                    verified(
                            storage.fetch(snapshot.name(), work.path()),
                            storage.location(snapshot.name()),
                            "save a new snapshot first; nothing was deleted");
                }
            }
        }
    }

    /** Returns the digest of the snapshot. An error names the original at {@code location}, not its temporary copy. */
    private String verified(Path file, String location, String hint) {
        try (OpenedSnapshot opened = OpenedSnapshot.of(new SnapshotFile(file), home)) {
            SnapshotFile snapshot = opened.file();
            String digest = snapshot.checkedDigest();
            snapshot.inspect();
            return digest;
        } catch (FailureException e) {
            String what = e.failure().what().replace(file.toString(), location);
            throw e.describedAs(new Failure(what, hint, e.failure().exitCode()));
        }
    }
}
