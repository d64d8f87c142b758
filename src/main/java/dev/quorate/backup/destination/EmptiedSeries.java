package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.DataLoss;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A series of a continuous backup that began with a cluster that had lost most of its data, and that no restore has followed.
 *
 * <p>Its first snapshot shows this, but is pruned in time: keeping it would keep all later changes too. An empty file with
 * that snapshot's name and {@value #SUFFIX} takes its place.
 *
 * @param before the last snapshot of the series before it
 * @param first its own first snapshot, which may be gone
 */
record EmptiedSeries(SnapshotName before, SnapshotName first) {

    static final String SUFFIX = ".emptied";

    /** Those among the files {@code names}, the oldest first. */
    static List<EmptiedSeries> among(Set<String> names) {
        List<SnapshotName> snapshots = names.stream()
                .map(name -> name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name)
                .flatMap(name -> SnapshotName.parse(name).stream())
                .sorted(Comparator.comparing(SnapshotName::series)
                        .thenComparingLong(SnapshotName::revision)
                        .thenComparing(SnapshotName::saved))
                .toList();
        List<EmptiedSeries> found = new ArrayList<>();
        for (int index = 1; index < snapshots.size(); index++) {
            SnapshotName before = snapshots.get(index - 1);
            SnapshotName next = snapshots.get(index);
            if (DataLoss.isRaised(before.revision(), next.revision())) {
                found.clear();
            } else if (DataLoss.isEmptied(before.revision(), next.revision())) {
                found.add(new EmptiedSeries(before, next));
            }
        }
        return found;
    }

    /** The name of the file that records it. */
    String marker() {
        return first.text() + SUFFIX;
    }

    /** Whether the series {@code id} is from before the loss. */
    boolean follows(Instant id) {
        return id.isBefore(first.series());
    }
}
