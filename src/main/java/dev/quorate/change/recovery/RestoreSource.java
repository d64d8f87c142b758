package dev.quorate.change.recovery;

import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.PointFlags;
import dev.quorate.backup.destination.RestorePoint;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.destination.SnapshotLocations.Found;
import dev.quorate.backup.salvage.LossList;
import dev.quorate.backup.salvage.SalvageReport;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.RemoteSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.format.changes.RebuiltSnapshot;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TrailingDigest;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The snapshot that {@code recover restore} uses: a file, or one that is unpacked or made of a continuous backup. That one
 * stays in the cluster's directory as long as an interrupted recovery needs it.
 *
 * @param origin where it is from, to follow "replaced by"; empty for a plain file
 * @param remote present if the snapshot does not come to this machine
 */
public record RestoreSource(
        KnownCluster cluster, VerifiedSnapshot snapshot, Optional<String> origin, Optional<Remote> remote)
        implements AutoCloseable {

    private static final String EMPTY = "empty.db";
    /**
     * @param member the one whose host reads the snapshot
     * @param fetch gets it to this machine instead
     */
    record Remote(String member, RemoteSnapshot snapshot, Pending.Work<RestoreSource> fetch) {}

    RestoreSource(KnownCluster cluster, VerifiedSnapshot snapshot, Optional<String> origin) {
        this(cluster, snapshot, origin, Optional.empty());
    }

    /** Empty unless the snapshot is the inexact result of a salvage. */
    Optional<SalvageReport> salvageLoss() {
        return remote.isPresent()
                ? remote.get().snapshot().note().map(note -> LossList.of(note, snapshot.file()))
                : LossList.of(new SnapshotFile(snapshot.file()));
    }

    /** @param members those of the new cluster, whose hosts may read the snapshot by themselves */
    public record Readers(KnownCluster cluster, List<NodeSpec> members) {}

    public static RestoreSource of(
            ContinuousBackups backups, Clock clock, Invocation invocation, String word, Readers readers)
            throws InterruptedException {
        KnownCluster cluster = readers.cluster();
        if (!backups.isDestination(word)) {
            PointFlags.requireNone(invocation, word);
            RestoreSource source = ofSnapshot(backups.locations(), invocation, word, cluster, readers.members());
            source.salvageLoss().ifPresent(loss -> loss.warning().forEach(invocation::note));
            return source;
        }
        try (BackupDestination destination = backups.open(word)) {
            RestorePoint point = PointFlags.point(invocation, destination, clock);
            Path file = directory(cluster)
                    .resolve("revision-%d-%d.db"
                            .formatted(point.revision(), point.series().toEpochMilli()));
            BackupDestination.Rebuilt rebuilt = destination.snapshot(point);
            rebuilt.warnings()
                    .forEach(warning -> invocation.note("warning: " + warning + "; an older snapshot is used"));
            if (!isOnRecord(cluster, file) || !Files.exists(file)) {
                keep(rebuilt.file().path(), file);
            }
            VerifiedSnapshot snapshot = VerifiedSnapshot.of(file);
            List<String> parts =
                    new ArrayList<>(List.of("the data in " + destination.location() + " (" + point.text() + ")"));
            givenUp(destination, point).ifPresent(invocation::note);
            parts.addAll(point.warnings());
            if (!point.cluster().isEmpty() && !point.cluster().equals(cluster.name())) {
                parts.add("the backup is from " + point.cluster());
            }
            if (snapshot.authentication()) {
                parts.add("users, passwords and roles are restored as of " + PointInTime.text(rebuilt.base()));
            }
            return new RestoreSource(cluster, snapshot, Optional.of(String.join("; ", parts)));
        }
    }

    /** A store without keys, for a cluster that has never formed. */
    public static RestoreSource empty(KnownCluster cluster) {
        Path file = directory(cluster).resolve(EMPTY);
        try {
            PrivateFiles.createDirectory(directory(cluster));
            Files.deleteIfExists(file);
            RebuiltSnapshot.writeEmpty(file);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
        return new RestoreSource(cluster, VerifiedSnapshot.of(file), Optional.of("an empty store"));
    }

    boolean isEmpty() {
        return snapshot.file().equals(directory(cluster).resolve(EMPTY));
    }

    private static RestoreSource ofSnapshot(
            SnapshotLocations locations,
            Invocation invocation,
            String word,
            KnownCluster cluster,
            List<NodeSpec> members)
            throws InterruptedException {
        Optional<Found> found = locations.elsewhere(word);
        Optional<RestoreSource> remote =
                found.isPresent() ? remote(locations, found.get(), cluster, members, invocation) : Optional.empty();
        if (remote.isPresent()) {
            return remote.get();
        }
        return ofFile(cluster, found.isPresent() ? locations.fetch(found.get()) : locations.open(word));
    }

    /** Empty if the snapshot must be fetched. An interrupted recovery that has fetched one continues with its copy. */
    private static Optional<RestoreSource> remote(
            SnapshotLocations locations,
            Found found,
            KnownCluster cluster,
            List<NodeSpec> members,
            Invocation invocation)
            throws InterruptedException {
        long size = found.snapshot().size();
        boolean fetched = onRecord(cluster)
                .filter(file -> file.startsWith(directory(cluster)))
                .isPresent();
        if (fetched
                || !FirstMember.isWorthwhile(cluster.spec(), size)
                || !TrailingDigest.within(size)
                || !MemberOwner.of(cluster.spec()).allows(OwnerTask.KEEP_SNAPSHOTS)) {
            return Optional.empty();
        }
        for (NodeSpec member : members) {
            try {
                Optional<RemoteSnapshot> seen = locations.seenFrom(cluster.spec(), member.name(), found);
                if (seen.isPresent()) {
                    VerifiedSnapshot snapshot =
                            seen.get().described(found.snapshot().saved());
                    return Optional.of(new RestoreSource(
                            cluster,
                            snapshot,
                            Optional.of(origin(snapshot.file(), snapshot)),
                            Optional.of(new Remote(
                                    member.name(), seen.get(), () -> ofFile(cluster, locations.fetch(found))))));
                }
            } catch (OperatorException e) {
                invocation.note("warning: %s cannot get the snapshot directly, so it is copied through this machine: %s"
                        .formatted(member.name(), e.failure().what()));
                break;
            }
        }
        return Optional.empty();
    }

    private static String origin(Path shown, VerifiedSnapshot snapshot) {
        return "the data in %s (revision %d, saved %s)"
                .formatted(shown, snapshot.revision(), PointInTime.text(snapshot.saved()));
    }

    /** The hosts get a plain copy of a snapshot that was fetched or unpacked. Closes {@code opened}. */
    private static RestoreSource ofFile(KnownCluster cluster, OpenedSnapshot opened) {
        try (opened) {
            VerifiedSnapshot snapshot = VerifiedSnapshot.ofSnapshotOrDatabase(opened.file());
            if (opened.copy().isEmpty()) {
                return new RestoreSource(cluster, snapshot, Optional.empty());
            }
            Path shown = opened.file().shown();
            String name = Files.exists(shown) ? "unpacked" : shown.toString().replaceAll(".*[/:]|\\.db.*", "");
            Path file =
                    directory(cluster).resolve(name + "-" + snapshot.sha256().substring(0, 16) + ".db");
            keep(snapshot.file(), file);
            return new RestoreSource(cluster, snapshot.movedTo(file), Optional.of(origin(shown, snapshot)));
        }
    }

    /** Not part of the plan, whose hash must not change while the follower goes on. */
    private static Optional<String> givenUp(BackupDestination destination, RestorePoint point)
            throws InterruptedException {
        boolean newest = destination
                .newest()
                .filter(series -> series.id().equals(point.series()))
                .isPresent();
        return destination
                .end()
                .map(SeriesEnd::position)
                .filter(end -> !newest || end.revision() > point.revision())
                .map(end -> "the restore returns to %s, and discards %s (up to %s)"
                        .formatted(
                                point.text(),
                                newest ? end.revision() - point.revision() + " later revisions" : "all later changes",
                                PointInTime.text(end.complete())));
    }

    private static Path directory(KnownCluster cluster) {
        return cluster.clusterDirectory().directory().toAbsolutePath().resolve("restore");
    }

    private static void keep(Path rebuilt, Path file) {
        try {
            PrivateFiles.createDirectory(file.resolveSibling(""));
            Files.move(rebuilt, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    /** Only to be compared with other paths, because it may come from a host. */
    private static Optional<Path> onRecord(KnownCluster cluster) {
        return RecoveryRecord.read(cluster.clusterDirectory())
                .flatMap(record -> new OwnRecovery(cluster.clusterDirectory(), record)
                        .snapshot()
                        .or(record.request()::snapshot));
    }

    private static boolean isOnRecord(KnownCluster cluster, Path file) {
        return onRecord(cluster).equals(Optional.of(file));
    }

    @Override
    public void close() {
        Path file = snapshot.file().toAbsolutePath();
        if (file.startsWith(directory(cluster)) && !isOnRecord(cluster, file)) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw OperatorException.of(ExitCode.IO, "cannot delete " + file, e);
            }
        }
    }
}
