package dev.quorate.backup.snapshot;

import dev.quorate.cluster.records.RevisionRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Two snapshots between which a cluster's revision went down. The later one is the only evidence of the loss once the revision
 * has risen again.
 *
 * @param before the last snapshot before the loss
 * @param after the first one after it
 */
public record DataLoss(StoredSnapshot before, StoredSnapshot after) {

    /** A rise this large between two snapshots is that of a restore. {@code scheduled-snapshot.sh} has the same number. */
    private static final long MIN_RAISE = 100_000_000;

    /** A cluster that has been in use for this long after it was emptied is the one that its operator wants. */
    private static final Duration ACCEPTED_AFTER = Duration.ofDays(30);

    /** The losses that no restore has followed, the oldest first. Snapshots without a manifest are ignored. */
    public static List<DataLoss> among(List<StoredSnapshot> newestFirst) {
        List<DataLoss> losses = new ArrayList<>();
        Map<List<String>, StoredSnapshot> last = new HashMap<>();
        for (StoredSnapshot snapshot : newestFirst.reversed()) {
            if (snapshot.manifest().isEmpty()) {
                continue;
            }
            String member = snapshot.manifest().get().member();
            StoredSnapshot ofName = last.put(List.of(snapshot.cluster()), snapshot);
            StoredSnapshot ofCluster = last.put(snapshot.origin(), snapshot);
            StoredSnapshot ofMember =
                    last.put(List.of(snapshot.cluster(), snapshot.origin().getLast(), member), snapshot);
            StoredSnapshot previous = ofCluster == null ? ofName : ofCluster;
            if (previous == null) {
                continue;
            }
            if (isRaised(previous.revision(), snapshot.revision())) {
                losses.removeIf(loss -> loss.after().cluster().equals(snapshot.cluster()));
            } else if (isEmptied(previous.revision(), snapshot.revision())
                    // Another member may just be a little behind.
                    || (previous.equals(ofMember) && snapshot.revision() < previous.revision())) {
                losses.add(new DataLoss(previous, snapshot));
            }
        }
        return losses;
    }

    public static boolean isRaised(long earlier, long later) {
        return later - earlier >= MIN_RAISE;
    }

    public static boolean isEmptied(long earlier, long later) {
        return RevisionRecord.isFarLess(later, earlier);
    }

    /** Whether {@code snapshot} is of this cluster, and was saved after the loss. */
    public boolean precedes(StoredSnapshot snapshot) {
        return snapshot.cluster().equals(after.cluster()) && !snapshot.saved().isBefore(after.saved());
    }

    /**
     * Whether {@code snapshot} lacks most of the data because of this loss.
     *
     * @param record when this machine last gave the cluster its data
     */
    public boolean empties(StoredSnapshot snapshot, Optional<RevisionRecord> record) {
        return isEmptied(before.revision(), after.revision())
                && precedes(snapshot)
                && snapshot.saved().isBefore(after.saved().plus(ACCEPTED_AFTER))
                && record.filter(found -> explains(found, snapshot)).isEmpty();
    }

    /** Whether the cluster was built again on purpose, or had got its data back by the time of {@code snapshot}. */
    private boolean explains(RevisionRecord record, StoredSnapshot snapshot) {
        // The times of snapshots are rounded down to seconds.
        Instant time = record.time().minusSeconds(1);
        return time.isAfter(before.saved())
                && time.isBefore(snapshot.saved())
                && (time.isBefore(after.saved()) || !isEmptied(before.revision(), record.revision()));
    }

    /** {@code newestFirst} without the snapshots of an emptied cluster. See {@link #empties}. */
    public static List<StoredSnapshot> withoutEmptied(
            List<StoredSnapshot> newestFirst, Optional<RevisionRecord> record) {
        List<DataLoss> losses = among(newestFirst);
        return newestFirst.stream()
                .filter(snapshot -> losses.stream().noneMatch(loss -> loss.empties(snapshot, record)))
                .toList();
    }

    /** A sentence for the operator. */
    public String text() {
        return "the revision of %s fell from %d to %d between %s and %s"
                .formatted(after.cluster(), before.revision(), after.revision(), before.saved(), after.saved());
    }
}
