package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.SnapshotName;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.backup.snapshot.WorkDirectory;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.PointInTime;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Invocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/** Writes a point of a continuous backup as an ordinary snapshot with a manifest. It needs neither a cluster nor a context. */
record PointExport(ContinuousBackups backups, SnapshotCopier copier, Clock clock) {

    /** Whether {@code snapshot copy} is asked for a point, and not for a stored file.  */
    boolean isRequested(Invocation invocation, String source) throws InterruptedException {
        if (!backups.isDestination(source)) {
            PointFlags.requireNone(invocation, source);
            return false;
        }
        if (invocation.given(PointFlags.AT) || invocation.given(PointFlags.REVISION)) {
            return true;
        }

        try (BackupDestination destination = backups.open(source)) {
            return !destination.isEmpty() && !hasLaterSnapshot(source, destination);
        } catch (OperatorException _) {
            return false; // It may be a file. If it is not, copying it reports the cause.
        }
    }

    /** A schedule may upload to the destination of a backup agent that has stopped. */
    private boolean hasLaterSnapshot(String source, BackupDestination destination) throws InterruptedException {
        if (!source.endsWith("/") && !source.endsWith(":")) {
            return false;
        }
        Instant end =
                destination.end().map(found -> found.position().complete()).orElse(Instant.MIN);
        return backups.locations().directory(source).snapshots().stream()
                .anyMatch(snapshot -> snapshot.manifest().isPresent()
                        && SnapshotName.parse(snapshot.name()).isEmpty()
                        && snapshot.saved().isAfter(end));
    }

    void run(Invocation invocation, String source, SnapshotLocations.Target target) throws InterruptedException {
        try (BackupDestination destination = backups.open(source);
                WorkDirectory work = WorkDirectory.in(backups.stateDirectory())) {
            RestorePoint point = PointFlags.point(invocation, destination, clock);
            point.warnings().forEach(warning -> invocation.note("warning: " + warning));
            String name = target.name().orElse(point.fileName());
            String route = "%s, from %s to %s"
                    .formatted(
                            point.text(),
                            destination.location(),
                            target.storage().location(name));
            if (invocation.dryRun()) {
                invocation.note("would copy " + route);
                return;
            }
            invocation.note("copying " + route);
            BackupDestination.Rebuilt rebuilt = destination.snapshot(point);
            rebuilt.warnings()
                    .forEach(warning -> invocation.note("warning: " + warning + "; an older snapshot is used"));
            StoredSnapshot snapshot =
                    withManifest(rebuilt.file(), point, work.path().resolve(point.fileName()));
            if (snapshot.manifest().filter(SnapshotManifest::authentication).isPresent()) {
                invocation.note("users, passwords and roles are those of " + PointInTime.text(rebuilt.base()));
            }
            invocation.print(new StoredSnapshotsView(List.of(copier.copy(
                    new SnapshotLocations.Found(new LocalStorage(work.path()), snapshot), target, invocation::note))));
        }
    }

    private static StoredSnapshot withManifest(SnapshotFile rebuilt, RestorePoint point, Path file) {
        VerifiedSnapshot verified = VerifiedSnapshot.of(rebuilt);
        try {
            Files.move(rebuilt.path(), file);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
        return verified.movedTo(file)
                .withManifest(point.moment(), point.cluster(), point.clusterId(), point.revision());
    }
}
