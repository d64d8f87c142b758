package dev.quorate.backup.destination;

import dev.quorate.backup.schedule.InstalledServices;
import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.backup.snapshot.HostStorage;
import dev.quorate.backup.snapshot.RcloneStorage;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.model.spec.ClusterSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The snapshots that the schedule of a cluster has saved on its hosts, and has uploaded.
 *
 * @param problems a sentence for each host or bucket that could not be read
 */
public record ScheduledSnapshots(List<SnapshotLocations.Found> found, List<String> problems) {

    private static final Pattern NAME = Pattern.compile("[^/:]+-[^/:]+-\\d{8}T\\d{6}Z\\.db(\\.gz)?");

    /** Whether {@code word} is a bare name of the kind that a schedule gives. */
    static boolean isName(String word) {
        return NAME.matcher(word).matches();
    }

    static ScheduledSnapshots of(
            ClusterSpec cluster,
            InstalledServices installed,
            Function<String, NodeLayout> members,
            Function<String, SnapshotStorage> rclone)
            throws InterruptedException {
        // A colleague may have installed the schedule under another name for the cluster.
        List<String> names = Stream.concat(
                        Stream.of(cluster.name()),
                        LocalCopy.baseOf(installed.cluster()).map(SharedRecord::name).stream())
                .toList();
        Set<String> uploads = new ConcurrentSkipListSet<>();
        List<ScheduledSnapshots> parts = new ArrayList<>(ParallelWork.onHosts(cluster.members(), member -> {
            // A host that is lost can no longer say where it has uploaded its snapshots.
            installed
                    .of(InstalledServices.Kind.TIMER, member.name())
                    .map(InstalledServices.Service::upload)
                    .filter(upload -> !upload.isEmpty())
                    .ifPresent(uploads::add);
            try {
                NodeLayout layout = members.apply(member.name());
                Optional<ScheduleStatus> status = ScheduleStatus.of(layout);
                status.map(ScheduleStatus::upload)
                        .filter(upload -> !upload.isEmpty())
                        .ifPresent(uploads::add);
                Path directory = status.map(own -> Path.of(own.directory()))
                        .orElse(ScheduleLayout.defaultDirectory(cluster.name()));
                var storage = new HostStorage(layout.host(), directory);
                return storage.exists() ? in(storage, names) : new ScheduledSnapshots(List.of(), List.of());
            } catch (OperatorException e) {
                return unreadable("on " + member.name(), e);
            }
        }));
        for (String upload : uploads) {
            try {
                parts.add(in(rclone.apply(upload), names));
            } catch (OperatorException e) {
                parts.add(unreadable("in " + RcloneStorage.PREFIX + upload, e));
            }
        }
        return new ScheduledSnapshots(
                parts.stream().flatMap(part -> part.found().stream()).toList(),
                parts.stream().flatMap(part -> part.problems().stream()).toList());
    }

    /** Several clusters can share a directory, and so can a continuous backup. */
    private static ScheduledSnapshots in(SnapshotStorage storage, List<String> names) throws InterruptedException {
        return new ScheduledSnapshots(
                storage.newestFirst().stream()
                        .filter(snapshot -> snapshot.cluster().isEmpty() || names.contains(snapshot.cluster()))
                        .filter(snapshot -> SnapshotName.parse(snapshot.name()).isEmpty())
                        .map(snapshot -> new SnapshotLocations.Found(storage, snapshot))
                        .toList(),
                List.of());
    }

    private static ScheduledSnapshots unreadable(String where, OperatorException failure) {
        return new ScheduledSnapshots(
                List.of(),
                List.of("cannot list the snapshots " + where + ": "
                        + failure.failure().what()));
    }

    /** The names by which commands accept them, without their locations. */
    public List<String> names() {
        return found.stream()
                .map(each -> each.snapshot().name())
                .filter(ScheduledSnapshots::isName)
                .toList();
    }

    Optional<SnapshotLocations.Found> named(String name) {
        return found.stream()
                .filter(each -> each.snapshot().name().equals(name))
                .findFirst();
    }
}
