package dev.quorate.feature.observe.status;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.schedule.SeenSchedule;
import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.output.Tree;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What this machine knows of the backups of a cluster without asking its hosts, and how far its continuous backups are.
 *
 * @param saved when the newest snapshot in the cluster's directory was saved
 */
record KnownBackups(
        Optional<Instant> saved, Optional<SeenSchedule> schedule, Instant now, List<BackupProgress> continuous) {

    static final KnownBackups NONE = new KnownBackups(Optional.empty(), Optional.empty(), Instant.EPOCH, List.of());

    KnownBackups with(List<BackupProgress> progress) {
        return new KnownBackups(saved, schedule, now, progress);
    }

    List<String> lines() {
        return Stream.concat(
                        saved
                                .map(time ->
                                        "last snapshot on this machine: " + DurationText.rough(since(time)) + " ago")
                                .stream(),
                        Stream.concat(
                                schedule.map(this::text).stream(),
                                continuous.stream().map(BackupProgress::text)))
                .toList();
    }

    /** The age of the newest backup of any kind. */
    Optional<Duration> age() {
        return Stream.of(
                        saved.map(this::since).stream(),
                        schedule.flatMap(seen -> seen.age().map(since(seen.checked())::plus)).stream(),
                        continuous.stream()
                                .filter(backup -> backup.position().isPresent())
                                .map(BackupProgress::lag))
                .flatMap(ages -> ages)
                .min(Duration::compareTo);
    }

    private String text(SeenSchedule seen) {
        return "snapshot schedule, checked %s ago: %s%s"
                .formatted(
                        DurationText.rough(since(seen.checked())),
                        seen.result(),
                        seen.age()
                                .map(age -> "; its last snapshot was " + DurationText.rough(age) + " old")
                                .orElse(""));
    }

    void putInto(Tree.Builder fields) {
        if (!continuous.isEmpty()) {
            fields.put(
                    "continuous_backups",
                    Tree.array(continuous.stream().map(BackupProgress::tree).toList()));
        }
        saved.ifPresent(time -> fields.put("snapshot_age_seconds", since(time).toSeconds()));
        schedule.ifPresent(seen -> {
            Tree.Builder own =
                    Tree.fields().put("checked", seen.checked().toString()).put("result", seen.result());
            seen.age()
                    .ifPresent(age ->
                            own.put("last_snapshot", seen.checked().minus(age).toString()));
            fields.put("snapshot_schedule", own.build());
        });
    }

    /** Zero for a time from a clock that is ahead. */
    private Duration since(Instant time) {
        return time.isAfter(now) ? Duration.ZERO : Duration.between(time, now);
    }
}
