package dev.quorate.backup.schedule;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.hosts.HostReply;
import dev.quorate.cluster.state.StateFile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The snapshot schedule of a cluster as this machine last saw it on the hosts. It is recorded so that {@code status} needs no SSH.
 *
 * @param checked when the hosts were asked
 * @param age of the newest scheduled snapshot at that time; empty if there was none
 * @param result {@code ok}, or the first problem with the name of its member
 */
public record SeenSchedule(Instant checked, Optional<Duration> age, String result) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,12}) (\\d{1,12})? (\\P{Cc}+)\n");

    /** Empty if none is recorded, or if the record cannot be read. */
    public static Optional<SeenSchedule> of(ClusterDirectory clusterDirectory) {
        return clusterDirectory
                .state(StateFile.SCHEDULE)
                .text()
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(found -> new SeenSchedule(
                        Instant.ofEpochSecond(Long.parseLong(found.group(1))),
                        Optional.ofNullable(found.group(2)).map(Long::valueOf).map(Duration::ofSeconds),
                        found.group(3)));
    }

    /** Records what {@code hosts} have answered. The last record stays if only hosts that did not answer may have a schedule. */
    public static void keep(
            ClusterDirectory clusterDirectory, List<HostReply<Optional<ScheduleStatus>>> hosts, Instant now) {
        List<ScheduleStatus> schedules = hosts.stream()
                .flatMap(host -> host.value().stream())
                .flatMap(Optional::stream)
                .toList();
        Optional<Duration> age =
                schedules.stream().flatMap(schedule -> schedule.age().stream()).min(Duration::compareTo);
        if (!schedules.isEmpty()) {
            clusterDirectory
                    .state(StateFile.SCHEDULE)
                    .write(new SeenSchedule(now, age, result(hosts, schedules)).text());
        } else if (hosts.stream().allMatch(host -> host.value().isPresent())) {
            clusterDirectory.state(StateFile.SCHEDULE).delete();
        }
    }

    private static String result(List<HostReply<Optional<ScheduleStatus>>> hosts, List<ScheduleStatus> schedules) {
        return hosts.stream()
                .flatMap(host -> host
                        .value()
                        .map(own ->
                                ScheduleStatus.problemOf(own, schedules.stream().map(Optional::of)))
                        .orElse(Optional.of("the host could not be checked"))
                        .map(problem -> host.member() + ": " + problem)
                        .stream())
                .findFirst()
                .orElse("ok");
    }

    private String text() {
        return checked.getEpochSecond() + " "
                + age.map(old -> Long.toString(Math.max(0, old.toSeconds()))).orElse("") + " "
                + result.replaceAll("\\p{Cc}", " ") + "\n";
    }
}
