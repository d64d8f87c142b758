package dev.quorate.backup.snapshot;

import dev.quorate.base.time.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which snapshots to keep: the newest ones of each cluster, and all that are younger than {@code age}. One with a higher
 * revision than the newest stays too: the cluster has lost data since, and it may be the last copy. The snapshots before and
 * after such a {@link DataLoss} are counted separately, and the first one after it stays.
 *
 * @param newest how many to keep of each cluster, at least 1
 */
public record Retention(int newest, Duration age) {

    /** @param losses how many there were before its snapshots */
    private record Group(List<String> origin, long losses) {}

    /** The snapshots to delete. A file without a manifest is kept, because {@code snapshot save} may not have written it. */
    public List<StoredSnapshot> expired(List<StoredSnapshot> newestFirst, List<DataLoss> losses, Instant now) {
        Map<List<String>, Long> revisions = new HashMap<>();
        Map<Group, Integer> kept = new HashMap<>();
        List<StoredSnapshot> expired = new ArrayList<>();
        for (StoredSnapshot snapshot : newestFirst) {
            if (snapshot.manifest().isEmpty()) {
                continue;
            }
            boolean young = snapshot.saved().isAfter(now.minus(age));
            boolean ahead =
                    snapshot.revision() > revisions.computeIfAbsent(snapshot.origin(), _ -> snapshot.revision());
            boolean evidence = losses.stream().anyMatch(loss -> loss.after().equals(snapshot));
            var group = new Group(
                    snapshot.origin(),
                    losses.stream().filter(loss -> loss.precedes(snapshot)).count());
            if (kept.merge(group, 1, Integer::sum) > newest && !young && !ahead && !evidence) {
                expired.add(snapshot);
            }
        }
        return expired;
    }

    /** What is kept, for a message. */
    public String text() {
        return "the newest " + newest + (age.isPositive() ? ", and all of the last " + DurationText.text(age) : "");
    }
}
