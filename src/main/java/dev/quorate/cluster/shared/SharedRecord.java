package dev.quorate.cluster.shared;

import dev.quorate.base.files.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One version of the record on the hosts.
 *
 * @param id random, and new with every version
 * @param ancestors the versions that this one replaces, the latest first
 * @param name of the cluster, as its first author called it
 * @param changes in the order in which they were made
 */
public record SharedRecord(
        String id,
        List<String> ancestors,
        String name,
        List<RecordedChange> changes,
        ReplacedSettings replaced,
        SharedFiles files) {

    /** A change writes about three versions. A copy that is older than all of these counts as forked. */
    private static final int MAX_ANCESTORS = 1000;

    private static final int MAX_CHANGES = 100;

    public SharedRecord {
        ancestors = ancestors.stream().distinct().limit(MAX_ANCESTORS).toList();
        changes = List.copyOf(changes.subList(Math.max(0, changes.size() - MAX_CHANGES), changes.size()));
    }

    /** What the first version of a cluster's record follows. It is never stored. */
    public static SharedRecord origin(String name, SharedFiles files) {
        return new SharedRecord(randomId(), List.of(), name, List.of(), ReplacedSettings.NONE, files);
    }

    private static String randomId() {
        return digest(UUID.randomUUID().toString());
    }

    static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
    }

    /** Whether this is the version {@code other}, or a later one. */
    public boolean includes(SharedRecord other) {
        return id.equals(other.id) || ancestors.contains(other.id);
    }

    public SharedRecord next(List<RecordedChange> allChanges, ReplacedSettings allReplaced, SharedFiles newFiles) {
        return new SharedRecord(randomId(), history().toList(), name, allChanges, allReplaced, newFiles);
    }

    /** This version as the one that was chosen over {@code others}, so that its successor replaces them too. */
    public SharedRecord replacing(Collection<SharedRecord> others) {
        Stream<String> more = others.stream()
                .flatMap(SharedRecord::history)
                .filter(each -> !each.equals(id) && !ancestors.contains(each));
        Stream<String> latest =
                others.stream().filter(other -> !includes(other)).map(SharedRecord::id);
        return new SharedRecord(
                id,
                Stream.of(latest, ancestors.stream(), more).flatMap(ids -> ids).toList(),
                name,
                changes,
                replaced,
                files);
    }

    private Stream<String> history() {
        return Stream.concat(Stream.of(id), ancestors.stream());
    }

    SharedRecord with(SharedFiles other) {
        return new SharedRecord(id, ancestors, name, changes, replaced, other);
    }

    /** The changes that {@code earlier} does not have. */
    public List<RecordedChange> changesSince(Optional<SharedRecord> earlier) {
        List<RecordedChange> known = earlier.map(SharedRecord::changes).orElse(List.of());
        return changes.stream().filter(change -> !known.contains(change)).toList();
    }
}
