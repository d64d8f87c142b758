package dev.quorate.backup.snapshot;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The newest snapshot of a cluster that is kept on this machine.
 *
 * @param revision of its newest key
 * @param point the words that choose it for {@code recover restore}, if it is a point of a continuous backup or a scheduled snapshot
 * @param skipped newer snapshots that cannot be used
 * @param elsewhere a newer file that the operator has saved outside the directory of the cluster; it is not verified
 */
public record LastSnapshot(
        Path file, Instant saved, long revision, Optional<String> point, List<Path> skipped, Optional<Path> elsewhere) {

    public LastSnapshot {
        skipped = List.copyOf(skipped);
    }

    public LastSnapshot(Path file, Instant saved, long revision, Optional<String> point) {
        this(file, saved, revision, point, List.of(), Optional.empty());
    }

    public LastSnapshot(Path file, Instant saved, long revision) {
        this(file, saved, revision, Optional.empty());
    }

    public LastSnapshot skipping(List<Path> newer) {
        return new LastSnapshot(file, saved, revision, point, newer, elsewhere);
    }

    public LastSnapshot mentioning(Optional<Path> newer) {
        return new LastSnapshot(file, saved, revision, point, skipped, newer);
    }
}
