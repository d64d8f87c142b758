package dev.quorate.backup.agent;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.BackupKeys;
import dev.quorate.backup.destination.Pruning;
import dev.quorate.backup.destination.SelfCheckResult;
import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.snapshot.SnapshotCompression;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Saves the snapshots of a backup agent, and deletes the old ones. */
record SeriesSnapshots(DestinationWriter target, BackupAgentSettings settings, BackupAgentTools tools) {

    /**
     * @param access see {@link BackupPosition#access}
     */
    record Taken(SnapshotName name, long clusterId, long access) {}

    /** A snapshot that has been downloaded from the cluster. Closing it deletes the file, unless it has been kept. */
    record Draft(WorkDirectory work, Path file, Taken taken) implements AutoCloseable {
        void requireCluster(long clusterId) {
            if (taken.clusterId() != clusterId) {
                throw OperatorException.of(
                        ExitCode.ERROR, "the snapshot is from another cluster, %x".formatted(taken.clusterId()));
            }
        }

        @Override
        public void close() {
            try (work) {
                deleteFiles();
            }
        }

        void deleteFiles() {
            for (Path each : List.of(
                    file, SnapshotDirectory.manifest(file), compressed(), SnapshotDirectory.manifest(compressed()))) {
                SnapshotFaults.reading(each, () -> Files.deleteIfExists(each));
            }
        }

        Path compressed() {
            return Path.of(file + SnapshotCompression.SUFFIX);
        }
    }

    Draft download(Instant series) throws InterruptedException {
        long access = ChangeFeed.accessOf(tools.client().get());
        WorkDirectory work = WorkDirectory.in(tools.stateDirectory());
        Path file = target.draft(work);
        try {
            SnapshotFaults.reading(file, () -> Files.deleteIfExists(file)); // left by an agent that was killed
            tools.snapshots().save(file, tools.note());
            SnapshotManifest manifest = manifest(file);
            var name = new SnapshotName(
                    series,
                    manifest.revision(),
                    tools.clock().instant().truncatedTo(ChronoUnit.MILLIS),
                    settings.compress());
            return new Draft(work, file, new Taken(name, Long.parseUnsignedLong(manifest.clusterId(), 16), access));
        } catch (RuntimeException | InterruptedException e) {
            work.close();
            SnapshotFaults.reading(file, () -> Files.deleteIfExists(file));
            throw e;
        }
    }

    /** Moves the snapshot into the destination. */
    void keep(Draft draft) throws InterruptedException {
        SnapshotName name = draft.taken().name();
        Path file = draft.file();
        if (name.compressed()) {
            file = draft.compressed();
            SnapshotCompression.compress(draft.file(), file, tools.note());
        }
        long size = file.toFile().length();
        target.keep(file, name.text());
        target.keep(SnapshotDirectory.manifest(file), name.text() + ".json");
        tools.note().accept("saved a snapshot of revision %d, %s".formatted(name.revision(), ByteSize.text(size)));
    }

    /**
     * Reads the newest snapshot and the changes before it back from the destination, compares them, and records the result there.
     *
     * @param keys left by the previous check, which saves reading the previous snapshot again
     */
    void check(BackupKeys keys) throws InterruptedException {
        try (BackupDestination destination = new BackupDestination(target.storage(), tools.stateDirectory())) {
            Optional<Series> series =
                    destination.newest().filter(newest -> newest.snapshots().size() > 1);
            if (series.isEmpty() || series.get().check(series.get().snapshots().getLast()) != SelfCheckResult.UNKNOWN) {
                return;
            }
            SnapshotName newest = series.get().snapshots().getLast();
            SelfCheckResult result = destination.comparison(series.get(), keys).checkNewest();
            if (result != SelfCheckResult.PASSED) {
                tools.note()
                        .accept("warning: self-check %s: %s; run snapshot verify %s"
                                .formatted(
                                        result.text(),
                                        result.describe(newest.text()),
                                        Quoting.of(target.destination())));
            }
            if (result != SelfCheckResult.UNKNOWN) {
                store(result.fileName(newest), result.describe(newest.text()) + "\n");
            }
        }
    }

    private void store(String name, String text) throws InterruptedException {
        try (WorkDirectory work = WorkDirectory.in(tools.stateDirectory())) {
            Path draft = target.draft(work);
            try {
                Files.deleteIfExists(draft);
                PrivateFiles.write(draft, text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw SnapshotFaults.unwritable(draft, e);
            }
            target.keep(draft, name);
        }
    }

    private static SnapshotManifest manifest(Path draft) {
        return SnapshotFaults.reading(draft, () -> StoredSnapshot.of(draft))
                .manifest()
                .filter(manifest -> !manifest.clusterId().isEmpty())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "cannot record which cluster the snapshot is from: the member is not responding, or the"
                                + " disk is full"));
    }

    void prune() throws InterruptedException {
        Pruning pruning = Pruning.ofAgent(
                target.storage(),
                settings.retention(),
                settings.span(),
                tools.clock().instant(),
                tools.stateDirectory());
        if (!pruning.isEmpty()) {
            pruning.apply();
            tools.note().accept("deleted " + pruning.text());
        }
    }
}
