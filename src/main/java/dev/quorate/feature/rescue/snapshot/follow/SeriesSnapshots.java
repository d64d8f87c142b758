package dev.quorate.feature.rescue.snapshot.follow;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.backup.Pruning;
import dev.quorate.change.backup.SnapshotName;
import dev.quorate.change.snapshot.KeptSnapshot;
import dev.quorate.change.snapshot.SnapshotFolder;
import dev.quorate.change.snapshot.SnapshotManifest;
import dev.quorate.change.snapshot.WorkDirectory;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.kernel.output.ByteSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.LongConsumer;

/** Saves the snapshots of a follower, and deletes the old ones. */
record SeriesSnapshots(FollowTarget target, FollowSettings settings, FollowerTools tools) {

    /**
     * @param access see {@link BackupPosition#access}
     */
    record Taken(SnapshotName name, long clusterId, long access) {}

    /** @param check throws if a snapshot of the cluster with this ID does not belong to {@code series} */
    Taken take(Instant series, LongConsumer check) throws InterruptedException {
        long access = ChangeFeed.accessOf(tools.client().get());
        try (WorkDirectory work = WorkDirectory.in(tools.home())) {
            Path draft = target.draft(work);
            try {
                tools.snapshots().save(draft, this::noteWarning);
                SnapshotManifest manifest = manifest(draft);
                long clusterId = Long.parseUnsignedLong(manifest.clusterId(), 16);
                check.accept(clusterId);
                var name = new SnapshotName(
                        series, manifest.revision(), tools.clock().instant().truncatedTo(ChronoUnit.MILLIS));
                target.keep(draft, name.text());
                target.keep(SnapshotFolder.manifest(draft), name.text() + ".json");
                tools.note()
                        .accept("saved a snapshot of revision %d, %s"
                                .formatted(name.revision(), ByteSize.text(manifest.size())));
                return new Taken(name, clusterId, access);
            } finally {
                SnapshotFaults.reading(draft, () -> Files.deleteIfExists(draft));
            }
        }
    }

    /** Which member is used, and how fast, is of no interest every hour. */
    private void noteWarning(String message) {
        if (message.startsWith("warning") || message.startsWith("skipping")) {
            tools.note().accept(message);
        }
    }

    private static SnapshotManifest manifest(Path draft) {
        return SnapshotFaults.reading(draft, () -> KeptSnapshot.of(draft))
                .manifest()
                .filter(manifest -> !manifest.clusterId().isEmpty())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "cannot record which cluster the snapshot is from: its member is silent, or the disk is full"));
    }

    /** Leaves alone the snapshots that others have put into the place. */
    void prune() throws InterruptedException {
        List<KeptSnapshot> own = target.storage().newestFirst().stream()
                .filter(snapshot -> SnapshotName.parse(snapshot.name()).isPresent())
                .toList();
        Pruning pruning = Pruning.of(
                target.storage(), own, settings.retention(), tools.clock().instant());
        if (!pruning.isEmpty()) {
            pruning.apply();
            tools.note().accept("deleted " + pruning.text());
        }
    }
}
