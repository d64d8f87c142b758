package dev.quorate.cluster.shared;

import dev.quorate.base.files.Sha256;
import dev.quorate.cluster.migration.EarlierChanges;
import dev.quorate.cluster.migration.EarlierRecord;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of the record on the hosts.
 *
 * @param id new with every version
 * @param ancestors the versions that this one replaces, the latest first
 * @param filesSince the version in which the files last changed, except those about backups; empty in an {@link EarlierRecord}
 * @param backupsSince the same for the files about backups
 * @param name of the cluster, as its first author called it
 * @param changes in the order in which they were made
 */
public record SharedRecord(
        String id,
        List<String> ancestors,
        Optional<String> filesSince,
        Optional<String> backupsSince,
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
        String id = randomId();
        return new SharedRecord(
                id, List.of(), Optional.of(id), Optional.of(id), name, List.of(), ReplacedSettings.NONE, files);
    }

    /** This record in today's form. */
    SharedRecord converted() {
        if (filesSince.isPresent()) {
            return this;
        }
        List<EarlierChanges.Entry> history = changes.stream()
                .map(change -> new EarlierChanges.Entry(
                        change.command(), change.outcome() == RecordedChange.Outcome.DONE, change.details()))
                .toList();
        return new EarlierRecord(files.texts(), history)
                .appliedFile()
                .map(text -> with(files.map((name, own) -> SharedFiles.isClusterFile(name) ? text : own)))
                .orElse(this);
    }

    private static String randomId() {
        return digest(UUID.randomUUID().toString());
    }

    static String digest(String text) {
        return Sha256.of(text.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
    }

    /** Whether this is the version {@code other}, or a later one. */
    public boolean includes(SharedRecord other) {
        return includes(other.id);
    }

    private boolean includes(String version) {
        return id.equals(version) || ancestors.contains(version);
    }

    /** Whether both come from a common version. The record of a cluster that was created again does not. */
    boolean isRelatedTo(SharedRecord other) {
        return history().anyMatch(other.history().collect(Collectors.toSet())::contains);
    }

    /**
     * Joins histories that have diverged. The result has the ancestors and the changes of all. It is the first side that lacks nothing, or
     * else a new version with the backups of one side and the other files of another. Those other files describe one state of the members, so
     * they are mixed only by {@link JournalUnion}. Empty if the operator must choose.
     */
    static Optional<SharedRecord> merged(List<SharedRecord> sides) {
        List<SharedRecord> main = complete(sides, SharedFiles::withoutBackups, SharedRecord::filesSince);
        List<SharedRecord> backups = complete(sides, SharedFiles::backups, SharedRecord::backupsSince);
        if (backups.isEmpty()) {
            return Optional.empty();
        }
        if (main.isEmpty()) {
            return united(sides, backups.getFirst());
        }
        return main.stream()
                .filter(backups::contains)
                .findFirst()
                .or(() -> main.getFirst().withBackupsOf(backups.getFirst()))
                .map(record -> record.replacing(sides).withChangesOf(sides));
    }

    /** The ID and the files are the same on every machine that merges these sides. */
    private static Optional<SharedRecord> united(List<SharedRecord> sides, SharedRecord backups) {
        List<SharedRecord> sorted =
                sides.stream().sorted(Comparator.comparing(SharedRecord::id)).toList();
        SharedRecord first = sorted.getFirst();
        if (!sorted.stream().allMatch(first::isRelatedTo)) {
            return Optional.empty();
        }
        String id = digest(sorted.stream().map(SharedRecord::id).collect(Collectors.joining(" ")));
        return JournalUnion.of(
                        sorted.stream().map(side -> side.files.withoutBackups()).toList())
                .map(files -> new SharedRecord(
                        id,
                        List.of(),
                        Optional.of(id),
                        Optional.of(backups.backupsSince.orElse(backups.id)),
                        first.name,
                        first.changes,
                        first.replaced,
                        files.withBackupsOf(backups.files)))
                .map(record -> record.replacing(sorted).withChangesOf(sorted));
    }

    /** The sides that lack nothing that the others have done to {@code part}; none if these disagree. */
    private static List<SharedRecord> complete(
            List<SharedRecord> sides, UnaryOperator<SharedFiles> part, Function<SharedRecord, Optional<String>> since) {
        BiPredicate<SharedRecord, SharedRecord> agree =
                (one, other) -> part.apply(one.files).isSameAs(part.apply(other.files));
        List<SharedRecord> complete = sides.stream()
                .filter(side -> sides.stream()
                        .allMatch(other -> side.includes(since.apply(other).orElse(other.id))
                                || (side.isRelatedTo(other) && agree.test(side, other))))
                .toList();
        return complete.stream().allMatch(side -> agree.test(side, complete.getFirst())) ? complete : List.of();
    }

    /** Empty if the settings differ, because backups refer to members. The ID is the same on every machine that merges these two. */
    private Optional<SharedRecord> withBackupsOf(SharedRecord other) {
        if (!files.settings().equals(other.files.settings())) {
            return Optional.empty();
        }
        return Optional.of(new SharedRecord(
                digest(id + other.id),
                history().toList(),
                Optional.of(filesSince.orElse(id)),
                Optional.of(other.backupsSince.orElse(other.id)),
                name,
                changes,
                replaced,
                files.withBackupsOf(other.files)));
    }

    private SharedRecord withChangesOf(List<SharedRecord> sides) {
        Stream<RecordedChange> more = sides.stream()
                .flatMap(side -> side.changes.reversed().stream()
                        .takeWhile(change -> !changes.contains(change))
                        .toList()
                        .reversed()
                        .stream())
                .distinct();
        return new SharedRecord(
                id,
                ancestors,
                filesSince,
                backupsSince,
                name,
                Stream.concat(changes.stream(), more).toList(),
                replaced,
                files);
    }

    /** The last version of a cluster that {@code removal} has removed. It has no files. */
    public SharedRecord endedBy(RecordedChange removal) {
        return next(List.of(removal), ReplacedSettings.NONE, new SharedFiles(Map.of()));
    }

    public SharedRecord next(List<RecordedChange> allChanges, ReplacedSettings allReplaced, SharedFiles newFiles) {
        String next = randomId();
        return new SharedRecord(
                next,
                history().toList(),
                Optional.of(newFiles.withoutBackups().isSameAs(files.withoutBackups()) ? filesSince.orElse(id) : next),
                Optional.of(newFiles.backups().isSameAs(files.backups()) ? backupsSince.orElse(id) : next),
                name,
                allChanges,
                allReplaced,
                newFiles);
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
                filesSince,
                backupsSince,
                name,
                changes,
                replaced,
                files);
    }

    private Stream<String> history() {
        return Stream.concat(Stream.of(id), ancestors.stream());
    }

    SharedRecord with(SharedFiles other) {
        return new SharedRecord(id, ancestors, filesSince, backupsSince, name, changes, replaced, other);
    }

    /** The changes that {@code earlier} does not have. */
    public List<RecordedChange> changesSince(Optional<SharedRecord> earlier) {
        List<RecordedChange> known = earlier.map(SharedRecord::changes).orElse(List.of());
        return changes.stream().filter(change -> !known.contains(change)).toList();
    }
}
