package dev.quorate.change.schedule;

import dev.quorate.backup.schedule.ScheduleLayout;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.StoredSnapshot;
import dev.quorate.base.environment.SmallFile;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The snapshot schedule of a member whose host is this machine.
 *
 * @param root of this machine's file system
 */
public record LocalSchedule(Path root, ClusterSpec cluster) {

    /** The snapshots that it has saved. Empty if no member has a schedule here, or if this user may not read it. */
    public List<StoredSnapshot> snapshots() {
        String settings;
        try {
            Path file = root.resolve(Path.of("/").relativize(ScheduleLayout.settings(cluster)));
            settings = new String(SmallFile.read(file), StandardCharsets.UTF_8);
        } catch (IOException _) {
            return List.of();
        }
        return cluster.members().stream()
                .filter(member -> settings.contains("\n" + SnapshotSchedule.identity(cluster, member)))
                .filter(member -> settings.contains("\n" + SnapshotSchedule.endpoint(cluster, member)))
                .flatMap(member -> directory(settings).flatMap(directory -> savedBy(member, directory)))
                .toList();
    }

    private static Stream<Path> directory(String settings) {
        return Stream.ofNullable(ScheduleReader.variables(settings).get("directory"))
                .map(Path::of)
                .filter(directory -> Files.isDirectory(directory) && Files.isReadable(directory));
    }

    /** Several clusters can share a directory. */
    private Stream<StoredSnapshot> savedBy(NodeSpec member, Path directory) {
        String prefix = cluster.name() + "-" + member.name() + "-";
        return new LocalStorage(directory)
                .snapshots().stream().filter(snapshot -> snapshot.name().startsWith(prefix));
    }
}
