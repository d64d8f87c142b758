package dev.quorate.backup.schedule;

import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.time.DurationText;
import dev.quorate.cluster.node.NodeLayout;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of the snapshot schedule on one host.
 *
 * @param upload where snapshots are uploaded to; empty if they are not
 * @param active whether the timer runs, and starts at boot
 * @param count of the snapshots in {@code directory}
 * @param age of the newest one
 * @param result of the last run: {@code ok}, else why it failed; empty if there was none with the present settings
 * @param everyMember whether it was installed for all members
 */
public record ScheduleStatus(
        Duration every,
        String directory,
        String upload,
        boolean active,
        long count,
        Optional<Duration> age,
        String result,
        boolean everyMember) {

    private static final ShellScript SHOW = ShellScript.file("show-schedule", "inspect the snapshot schedule");

    /** Asks the host of {@code member}; empty if it has no schedule. */
    public static Optional<ScheduleStatus> of(NodeLayout member) throws InterruptedException {
        if (!ScheduleLayout.isPossibleOn(member)) {
            return Optional.empty();
        }
        ScheduleLayout layout = new ScheduleLayout(member);
        return parse(member.host()
                .run(SHOW.reads(layout.settings(), layout.result(), layout.timer()))
                .orThrow()
                .text());
    }

    static Optional<ScheduleStatus> parse(String text) {
        Map<String, String> values = text.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, _) -> first));
        return number(values, "every")
                .map(every -> new ScheduleStatus(
                        Duration.ofSeconds(every),
                        values.getOrDefault("directory", ""),
                        values.getOrDefault("upload", ""),
                        "active enabled".equals(values.get("timer")),
                        number(values, "count").orElse(0L),
                        number(values, "age").map(Duration::ofSeconds),
                        values.getOrDefault("result", ""),
                        "true".equals(values.get("every_member"))));
    }

    private static Optional<Long> number(Map<String, String> values, String name) {
        return Optional.ofNullable(values.get(name))
                .filter(text -> text.matches("-?\\d{1,9}"))
                .map(Long::valueOf);
    }

    public boolean succeeded() {
        return result.equals("ok");
    }

    /** Why the operator cannot rely on a host with the schedule {@code own}, given those of {@code all} hosts. */
    public static Optional<String> problemOf(Optional<ScheduleStatus> own, Stream<Optional<ScheduleStatus>> all) {
        if (own.isPresent()) {
            return own.get().problem();
        }
        return all.flatMap(Optional::stream)
                .filter(ScheduleStatus::everyMember)
                .findAny()
                .map(_ -> "this host has no snapshot timer, but the schedule applies to all members");
    }

    /** Why the operator cannot rely on this schedule; empty if it works. */
    Optional<String> problem() {
        if (!result.isEmpty() && !succeeded()) {
            return Optional.of("the last run failed: " + result);
        }
        if (!active) {
            return Optional.of("the timer is stopped or disabled");
        }
        if (age.isEmpty()) {
            return Optional.of("there is no snapshot in " + directory);
        }
        return age.filter(old -> old.compareTo(every.multipliedBy(2)) > 0)
                .map(old -> "the newest snapshot is " + DurationText.rough(old) + " old");
    }
}
