package dev.quorate.backup.salvage;

import dev.quorate.backup.destination.KnownDestinations;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.snapshot.HostStorage;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.NewestChanges;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The snapshots that the log of a member may continue. They are listed only when one is needed. Not thread-safe. */
public final class BaseSnapshots {
    private final StateDirectory stateDirectory;
    private final List<Listing> listings;
    private final List<SnapshotLocations.Found> found = new ArrayList<>();
    private final List<String> unread = new ArrayList<>();
    private final Map<String, NewestChanges> verified = new HashMap<>();
    private boolean listed;

    /** Lists the snapshots of one directory. */
    @FunctionalInterface
    private interface Listing {
        List<SnapshotLocations.Found> list() throws InterruptedException;
    }

    private BaseSnapshots(StateDirectory stateDirectory, List<Listing> listings) {
        this.stateDirectory = stateDirectory;
        this.listings = listings;
    }

    /** Only these. */
    public static BaseSnapshots of(StateDirectory stateDirectory, List<SnapshotLocations.Found> snapshots) {
        return new BaseSnapshots(stateDirectory, List.of(() -> snapshots));
    }

    /** Those in the cluster's directory and its continuous backups on this machine, and those that schedules have saved on {@code hosts}. */
    public static BaseSnapshots of(ClusterDirectory cluster, List<NodeLayout> hosts) {
        List<Listing> listings = new ArrayList<>();
        listings.add(() -> inDirectory(cluster.directory().resolve("snapshots")));
        for (NodeLayout member : hosts) {
            listings.add(() -> scheduled(member));
        }
        listings.add(() -> KnownDestinations.of(cluster).all().stream()
                .flatMap(word -> inDirectory(Path.of(word)).stream())
                .toList());
        return new BaseSnapshots(
                new StateDirectory(cluster.directory().resolve("../..").normalize()), listings);
    }

    private static List<SnapshotLocations.Found> inDirectory(Path directory) {
        var storage = new LocalStorage(directory);
        return Files.isDirectory(directory) ? all(storage, storage.snapshots()) : List.of();
    }

    private static List<SnapshotLocations.Found> scheduled(NodeLayout member) throws InterruptedException {
        Optional<ScheduleStatus> schedule = ScheduleStatus.of(member).filter(status -> status.count() > 0);
        if (schedule.isEmpty()) {
            return List.of();
        }
        var storage = new HostStorage(member.host(), Path.of(schedule.get().directory()));
        return all(storage, storage.snapshots());
    }

    private static List<SnapshotLocations.Found> all(SnapshotStorage storage, List<StoredSnapshot> snapshots) {
        return snapshots.stream()
                .map(snapshot -> new SnapshotLocations.Found(storage, snapshot))
                .toList();
    }

    /** Those whose manifest has another cluster ID come last. Of equally old ones, those on this machine come first. */
    List<SnapshotLocations.Found> newestFirst(long clusterId) throws InterruptedException {
        list();
        return found.stream()
                .sorted(Comparator.<SnapshotLocations.Found, Boolean>comparing(
                                each -> isOfAnother(each.snapshot(), clusterId))
                        .thenComparing(SnapshotLocations.Found::snapshot, StoredSnapshot.NEWEST_FIRST))
                .toList();
    }

    private static boolean isOfAnother(StoredSnapshot snapshot, long clusterId) {
        return snapshot.manifest()
                .filter(manifest ->
                        !manifest.clusterId().isEmpty() && !manifest.clusterId().endsWith(Long.toHexString(clusterId)))
                .isPresent();
    }

    private void list() throws InterruptedException {
        if (listed) {
            return;
        }
        for (Listing listing : listings) {
            try {
                found.addAll(listing.list());
            } catch (OperatorException e) {
                unread.add("some snapshots could not be listed: " + e.failure().what());
            }
        }
        listed = true;
    }

    /** Why there may be more snapshots. */
    List<String> unread() {
        return List.copyOf(unread);
    }

    /**
     * Empty if it is damaged or cannot be fetched.
     *
     * @param wanted only such a snapshot is checked completely
     */
    Optional<NewestChanges> read(SnapshotLocations.Found snapshot, Predicate<MemberDatabase> wanted)
            throws InterruptedException {
        if (verified.containsKey(snapshot.location())) {
            return Optional.of(verified.get(snapshot.location()));
        }
        try (OpenedSnapshot opened = open(snapshot.location())) {
            Optional<NewestChanges> changes =
                    DataDirectories.local().newestChanges(opened.file().path());
            if (changes.isPresent() && wanted.test(changes.get().database())) {
                VerifiedSnapshot.ofSnapshotOrDatabase(opened.file());
                verified.put(snapshot.location(), changes.get());
            }
            return changes;
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    OpenedSnapshot open(String location) throws InterruptedException {
        SnapshotLocations.Found snapshot = found.stream()
                .filter(each -> each.location().equals(location))
                .findFirst()
                .orElseThrow();
        return OpenedSnapshot.fetched(snapshot.storage(), snapshot.snapshot(), stateDirectory);
    }
}
