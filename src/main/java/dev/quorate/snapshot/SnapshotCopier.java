package dev.quorate.snapshot;

import dev.quorate.failure.ExitCode;
import dev.quorate.failure.Failure;
import dev.quorate.failure.OperatorException;
import dev.quorate.session.QuorateHome;
import java.nio.file.Path;
import java.util.Optional;

/** Copies a snapshot with its manifest. It passes through this machine, where it is verified. */
record SnapshotCopier(QuorateHome home) {

    /**
     * Does not copy the snapshot again if {@code target} has it already.
     *
     * @throws OperatorException if it is damaged, or {@code target} has a different file of that name
     */
    void copy(SnapshotLocations.Found source, SnapshotStorage target) throws InterruptedException {
        KeptSnapshot snapshot = source.snapshot();
        try (WorkDirectory work = WorkDirectory.in(home)) {
            Path file = source.storage().fetch(snapshot.name(), work.path());
            String digest = verified(file, source.location());
            Optional<String> present = target.sha256(snapshot.name());
            if (present.isEmpty()) {
                target.store(file, snapshot.name());
            } else if (!present.get().equals(LocalStorage.sha256Of(file))) {
                throw OperatorException.of(
                        ExitCode.ERROR,
                        target.location(snapshot.name()) + " exists with different content",
                        "choose another directory: a snapshot is never overwritten");
            }
            if (snapshot.manifest()
                    .filter(manifest -> manifest.sha256().equals(digest))
                    .isPresent()) {
                target.store(source.storage().fetch(snapshot.manifestName(), work.path()), snapshot.manifestName());
            }
        }
    }

    /** Returns the digest of the snapshot. An error names the original at {@code location}, not its temporary copy. */
    private static String verified(Path file, String location) {
        try {
            SnapshotFile snapshot = new SnapshotFile(file);
            String digest = snapshot.checkedDigest();
            snapshot.inspect();
            return digest;
        } catch (OperatorException e) {
            String what = e.failure().what().replace(file.toString(), location);
            throw new OperatorException(
                    new Failure(
                            what,
                            "nothing was copied: choose another snapshot",
                            e.failure().exitCode()),
                    e);
        }
    }
}
