package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotCompression;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.Packing;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Copies a snapshot with its manifest. It passes through this machine, where it is verified. */
record SnapshotCopier(StateDirectory stateDirectory) {

    /** The result of a verification. */
    private record Checked(String digest, Optional<SalvageReport> loss) {}

    /**
     * Does not copy the snapshot again if {@code target} has it already. Under a new name, it is compressed or unpacked as that name says.
     *
     * @param notes is told the loss of a salvaged snapshot
     * @return the copy
     * @throws OperatorException if it is damaged, or {@code target} has a different file of that name
     */
    SnapshotLocations.Found copy(
            SnapshotLocations.Found source, SnapshotLocations.Target target, Consumer<String> notes)
            throws InterruptedException {
        try (WorkDirectory work = WorkDirectory.in(stateDirectory)) {
            Path fetched = source.storage().fetch(source.snapshot().name(), work.path());
            Checked checked = verified(fetched, source.location(), orSalvage(source.location()));
            checked.loss().ifPresent(loss -> loss.warning().forEach(notes));
            return new Transfer(source, fetched, checked, false).to(target, this, notes);
        }
    }

    /** Like {@link #copy}, for a temporary file that is not changed again. It is neither verified twice nor, where possible, copied. */
    SnapshotLocations.Found handOver(
            VerifiedSnapshot made,
            StoredSnapshot snapshot,
            Optional<SalvageReport> loss,
            SnapshotLocations.Target target)
            throws InterruptedException {
        var source = new SnapshotLocations.Found(new LocalStorage(made.file().resolveSibling("")), snapshot);
        return new Transfer(source, made.file(), new Checked(made.sha256(), loss), true).to(target, this, _ -> {});
    }

    /**
     * A verified snapshot on its way to the target.
     *
     * @param fetched the file on this machine
     * @param temporary whether the target may be a second name of that file
     */
    private record Transfer(SnapshotLocations.Found source, Path fetched, Checked checked, boolean temporary) {

        SnapshotLocations.Found to(SnapshotLocations.Target target, SnapshotCopier copier, Consumer<String> notes)
                throws InterruptedException {
            StoredSnapshot snapshot = source.snapshot();
            String name = target.name().orElse(snapshot.name());
            try (WorkDirectory work = WorkDirectory.in(copier.stateDirectory())) {
                Path file = ending(name).equals(ending(snapshot.name()))
                        ? fetched
                        : copier.converted(fetched, work.path().resolve(name));
                storeWithLoss(file, target.storage(), name, work.path());
                long size = SnapshotFaults.reading(file, () -> Files.size(file));
                var copy = new StoredSnapshot(
                        Path.of(name),
                        snapshot.saved(),
                        size,
                        snapshot.manifest()
                                .filter(manifest -> manifest.sha256().equals(checked.digest()))
                                .map(manifest -> manifest.withSize(size)));
                if (copy.manifest().isPresent() && isForeign(target.storage(), copy.manifestName(), copier)) {
                    notes.accept(SnapshotManifest.nameTaken(target.storage().location(copy.manifestName())));
                } else if (copy.manifest().isPresent()) {
                    target.storage().store(manifest(copy, file, work.path()), copy.manifestName());
                }
                return new SnapshotLocations.Found(target.storage(), copy);
            }
        }

        private static boolean isForeign(SnapshotStorage target, String manifest, SnapshotCopier copier)
                throws InterruptedException {
            if (target.sha256(manifest).isEmpty()) {
                return false;
            }
            try (WorkDirectory work = WorkDirectory.in(copier.stateDirectory())) {
                Path file = target.fetch(manifest, work.path());
                return SnapshotFaults.reading(file, () -> SnapshotManifest.read(file))
                        .isEmpty();
            }
        }

        private Path manifest(StoredSnapshot copy, Path file, Path work) throws InterruptedException {
            if (file.equals(fetched)) {
                return source.storage().fetch(source.snapshot().manifestName(), work);
            }
            Path manifest = work.resolve(copy.manifestName());
            return SnapshotFaults.reading(
                    manifest,
                    () -> Files.writeString(
                            manifest, copy.manifest().orElseThrow().json()));
        }

        /** The list of the loss comes first, so that the snapshot is never without it, and does not stay if the snapshot fails. */
        private void storeWithLoss(Path file, SnapshotStorage target, String name, Path work)
                throws InterruptedException {
            String listName = name + LossList.SUFFIX;
            boolean listCreated = false;
            if (checked.loss().isPresent()) {
                LossList.write(checked.loss().get(), work.resolve(listName));
                listCreated = store(work.resolve(listName), target, listName);
            }
            try {
                if (!temporary || !(target instanceof LocalStorage local && local.link(file, name))) {
                    store(file, target, name);
                }
            } catch (OperatorException e) {
                if (listCreated) {
                    deleteIfPossible(target, listName);
                }
                throw e;
            }
        }

        private static void deleteIfPossible(SnapshotStorage target, String name) throws InterruptedException {
            try {
                target.delete(name);
            } catch (OperatorException _) { // the first failure says what is wrong with the target
            }
        }
    }

    private static String orSalvage(String location) {
        return "nothing was copied; choose another snapshot, or get the keys that this file has: snapshot copy %s rescued.db --salvage"
                .formatted(Quoting.of(location));
    }

    /** The suffix of a compressed file or an archive; empty for any other name. */
    private static String ending(String name) {
        return Packing.isSuggestedBy(name) ? name.substring(name.lastIndexOf('.')) : "";
    }

    private Path converted(Path file, Path result) {
        String ending = ending(result.toString());
        if (!ending.isEmpty() && !ending.equals(SnapshotCompression.SUFFIX)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "cannot write a snapshot as a " + ending + " file",
                    "use a name that ends with .db or .db.gz");
        }
        try (OpenedSnapshot opened = OpenedSnapshot.of(new SnapshotFile(file), stateDirectory)) {
            if (ending.isEmpty()) {
                return opened.copy().isPresent() ? Files.move(opened.file().path(), result) : file;
            }
            SnapshotCompression.compress(opened.file().path(), result, _ -> {});
            return result;
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(result, e);
        }
    }

    /** Returns false if {@code target} has it already. */
    private static boolean store(Path file, SnapshotStorage target, String name) throws InterruptedException {
        Optional<String> present = target.sha256(name);
        if (present.isEmpty()) {
            target.store(file, name);
        } else if (!present.get().equals(LocalStorage.sha256Of(file))) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    target.location(name) + " already exists with different content",
                    "choose another name, or end a directory's name with /; a snapshot is never overwritten");
        }
        return present.isEmpty();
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
                try (WorkDirectory work = WorkDirectory.in(stateDirectory)) {
                    verified(
                            storage.fetch(snapshot.name(), work.path()),
                            storage.location(snapshot.name()),
                            "save a new snapshot first; nothing was deleted");
                }
            }
        }
    }

    /** An error names the original at {@code location}, not its temporary copy. */
    private Checked verified(Path file, String location, String hint) {
        try (OpenedSnapshot opened = OpenedSnapshot.of(new SnapshotFile(file), stateDirectory)) {
            SnapshotFile snapshot = opened.file();
            String digest = snapshot.checkedDigest();
            snapshot.inspect();
            return new Checked(digest, LossList.of(snapshot));
        } catch (FailureException e) {
            String what = e.failure().what().replace(file.toString(), location);
            throw e.describedAs(new Failure(what, hint, e.failure().exitCode()));
        }
    }
}
