package dev.quorate.change.backup;

import dev.quorate.change.snapshot.KeptSnapshot;
import dev.quorate.change.snapshot.Retention;
import dev.quorate.change.snapshot.SnapshotStorage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a {@link Retention} deletes from a directory: snapshots, and the change files that no remaining snapshot needs.
 *
 * @param changes names of files and pieces
 */
public record Pruning(SnapshotStorage storage, List<KeptSnapshot> snapshots, List<String> changes) {

    /** @param candidates the snapshots that may be deleted, the newest first */
    public static Pruning of(SnapshotStorage storage, List<KeptSnapshot> candidates, Retention retention, Instant now)
            throws InterruptedException {
        Set<String> names = new HashSet<>(storage.names());
        List<KeptSnapshot> expired = new ArrayList<>(retention.expired(candidates, now));
        List<Series> before = Series.among(names);
        if (!before.isEmpty() && !before.getLast().snapshots().isEmpty()) {
            String current = before.getLast().snapshots().getLast().text();
            expired.removeIf(snapshot -> snapshot.name().equals(current)); // whatever the clock said when it was saved
        }
        if (expired.isEmpty()) {
            return new Pruning(storage, List.of(), List.of());
        }
        expired.forEach(snapshot -> names.remove(snapshot.name()));
        List<String> changes = Series.among(names).stream()
                .filter(series -> !series.snapshots().isEmpty()
                        || !series.id().equals(before.getLast().id()))
                .flatMap(series -> unused(series).stream())
                .flatMap(file -> file.parts().stream())
                .filter(names::contains)
                .toList();
        return new Pruning(storage, expired, changes);
    }

    private static List<StoredChangeFile> unused(Series series) {
        if (series.snapshots().isEmpty()) {
            return series.files();
        }
        SnapshotName oldest = series.snapshots().getFirst();
        int needed = series.last(
                file -> file.after() <= oldest.revision() && !file.begun().isAfter(oldest.saved()));
        return series.files().subList(0, Math.max(0, needed));
    }

    public boolean isEmpty() {
        return snapshots.isEmpty();
    }

    /** What is deleted, for a message. */
    public String text() {
        String names = snapshots.stream().map(KeptSnapshot::name).collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? names
                : names + ", and " + changes.size() + " change files that no other snapshot needs";
    }

    /** Snapshots go first, so that none is left without its changes if this is interrupted. */
    public void apply() throws InterruptedException {
        storage.deleteAll(snapshots);
        storage.delete(changes);
    }
}
