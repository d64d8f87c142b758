package dev.quorate.cluster.records;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The disks that were not mounted when a cluster lost its data. Their return ends a loss that is marked as
 * {@link RevisionRecord.Break#HIDDEN}.
 */
public record MissingDisks(List<Mount> disks) {

    public static final MissingDisks NONE = new MissingDisks(List.of());

    /** @param member empty if that is not on record */
    public record Mount(String member, Path mountPoint) {

        private static Mount parse(String line) {
            int end = line.startsWith("/") ? -1 : line.indexOf('\t');
            return new Mount(line.substring(0, Math.max(end, 0)), Path.of(line.substring(end + 1)));
        }

        private String line() {
            return (member.isEmpty() ? "" : member + "\t") + mountPoint;
        }
    }

    /** None if the record cannot be read, so that the loss is still reported. */
    public static MissingDisks of(ClusterDirectory cluster) {
        return cluster.state(StateFile.MISSING_DISKS)
                .read(text -> Optional.of(
                        new MissingDisks(text.lines().map(Mount::parse).toList())))
                .value()
                .orElse(NONE);
    }

    public MissingDisks and(List<Mount> more) {
        return new MissingDisks(
                Stream.concat(disks.stream(), more.stream()).distinct().toList());
    }

    /**
     * What must all be mounted on {@code member} before it counts as having its disks. A member that is not on record may have lost a
     * disk unseen, so it needs every one.
     */
    public List<Path> awaitedOn(String member) {
        boolean recorded = disks.stream().anyMatch(disk -> disk.member().equals(member));
        return disks.stream()
                .filter(disk -> !recorded || disk.member().equals(member))
                .map(Mount::mountPoint)
                .distinct()
                .toList();
    }

    void write(ClusterDirectory cluster) {
        cluster.state(StateFile.MISSING_DISKS)
                .setLines(disks.stream().map(Mount::line).toList());
    }
}
