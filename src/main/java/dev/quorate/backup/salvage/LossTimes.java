package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.backup.snapshot.SnapshotManifest;
import dev.quorate.base.time.PointInTime;
import dev.quorate.format.kubernetes.KubeObject;
import dev.quorate.format.kubernetes.KubeValue;
import dev.quorate.format.salvage.RebuiltDatabase;
import dev.quorate.format.salvage.SalvageLoss;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Says when the damaged revisions were written. etcd records no times, but manifests of snapshots and Kubernetes objects do. */
final class LossTimes {

    /** Each is read from the file. */
    private static final int MOST_KEYS = 100;

    private LossTimes() {}

    /**
     * Empty if nothing is known.
     *
     * @param snapshots of the same cluster
     */
    static Optional<String> of(RebuiltDatabase database, List<SnapshotManifest> snapshots) {
        SalvageLoss loss = database.loss().orElseThrow();
        LongSummaryStatistics lost = Stream.concat(loss.lostKeys().stream(), loss.lostChanges().stream())
                .flatMapToLong(range -> LongStream.of(range.first(), range.last()))
                .summaryStatistics();
        if (lost.getCount() == 0) {
            return Optional.empty();
        }
        Optional<String> after = Stream.concat(
                        saved(snapshots, revision -> revision < lost.getMin()),
                        created(database.createdNear(lost.getMin(), false)))
                .max(Comparator.naturalOrder())
                .map(time -> "after " + PointInTime.text(time));
        Optional<String> before = Stream.concat(
                        saved(snapshots, revision -> revision >= lost.getMax()),
                        created(database.createdNear(lost.getMax(), true)))
                .min(Comparator.naturalOrder())
                .map(time -> "before " + PointInTime.text(time));
        return Stream.concat(after.stream(), before.stream())
                .reduce((first, second) -> first + " and " + second)
                .map("the writes that may be lost were probably made "::concat);
    }

    private static Stream<Instant> saved(List<SnapshotManifest> snapshots, LongPredicate revision) {
        return snapshots.stream()
                .filter(snapshot -> revision.test(snapshot.revision()))
                .map(SnapshotManifest::saved);
    }

    private static Stream<Instant> created(Stream<KeyValue> nearestFirst) {
        return nearestFirst
                .limit(MOST_KEYS)
                .flatMap(key -> creation(key).stream())
                .limit(1);
    }

    private static Optional<Instant> creation(KeyValue key) {
        try {
            return KubeValue.of(key).orElse(null) instanceof KubeObject object
                    ? Optional.of(Instant.parse(object.metadata("creationTimestamp")))
                    : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
