package dev.quorate.diagnosis.load;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.clients.ClientConnection;
import dev.quorate.cluster.node.Node;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What happened on the host of a member between two readings.
 *
 * @param report the lines of the script {@code sample-load}
 */
public record HostLoad(List<String> report) {

    private static final ShellScript SAMPLE =
            ShellScript.file("sample-load", "sample the load on the host").withSocketFunctions();

    private static final Pattern SECONDS = Pattern.compile("seconds (\\d+) ?");
    private static final Pattern WAITED = Pattern.compile("waited (\\d+) ?");
    private static final Pattern THROTTLED = Pattern.compile("throttled (\\d+) (\\d+) (\\d+) (.*)");
    private static final Pattern CLIENT = Pattern.compile("client (\\d+) (\\d+) (\\S+) ?(.*)");
    private static final Pattern DEVICE = Pattern.compile("device (-?\\d+) (.+)");
    private static final Pattern WRITER = Pattern.compile("writer (\\d+) (\\d+) ([^\\t]*)\\t?(.*)");

    private static final Pattern RIVAL = Pattern.compile("rival (\\d+) (\\d+) (.*)");
    private static final int MAX_NAMED = 3;

    /** How many times longer etcd must wait for a CPU than it runs. On a host that is merely busy, that stays below ten. */
    private static final int STARVED = 50;

    /** Bytes per second below which a writer is not worth naming. */
    private static final double NOTABLE_WRITES = 200_000;

    public static HostLoad of(Node node, Duration period) throws InterruptedException {
        node.runtime().site().requireObservableHost();
        long pid = node.status().process().map(ServiceStatus.Running::pid).orElse(0L);

        return new HostLoad(
                node.run(SAMPLE.reads(pid, node.logDirectory(), period.toSeconds(), ClientConnection.ports(node))
                                .unremembered())
                        .orThrow()
                        .lines());
    }

    private Stream<Matcher> lines(Pattern pattern) {
        return report.stream().map(pattern::matcher).filter(Matcher::matches);
    }

    private static double number(Matcher line, int group) {
        return Double.parseDouble(line.group(group));
    }

    private static Comparator<Matcher> highestFirst(int group) {
        return Comparator.comparingDouble(line -> -number(line, group));
    }

    private double seconds() {
        return lines(SECONDS)
                .mapToDouble(line -> Math.max(1, number(line, 1)) / 100)
                .findFirst()
                .orElse(1);
    }

    /** Whether the process of etcd was found, and its connections were listed. */
    public boolean complete() {
        return report.contains("clients");
    }

    /** The seconds in each second that etcd's threads together waited for a CPU. */
    double waiting() {
        return lines(WAITED)
                .mapToDouble(line -> number(line, 1) / 1e9 / seconds())
                .sum();
    }

    /**
     * Says so if a CPU limit stops etcd in a considerable part of the scheduler's periods. A limit that other processes use up, such as
     * that of a whole virtual machine, does not count.
     *
     * @param cpu what etcd uses, in CPUs
     */
    Optional<String> throttling(double cpu) {
        return lines(THROTTLED)
                .filter(line ->
                        number(line, 1) >= Math.max(2, number(line, 2) / 4) && cpu >= number(line, 3) / 1000 / 2)
                .min(highestFirst(1))
                .map(line ->
                        "etcd is throttled by the limit of %s of a CPU on the cgroup %s, in %s of the scheduler's periods"
                                .formatted(
                                        Figures.percent(number(line, 3) / 1000),
                                        Figures.foreign(line.group(4)),
                                        Figures.percent(number(line, 1) / number(line, 2))));
    }

    /** Says so if other processes leave etcd, which uses {@code cpu} CPUs, hardly any time. */
    Optional<String> starvation(double cpu) {
        if (waiting() < Math.max(1, STARVED * cpu)) {
            return Optional.empty();
        }
        String rivals = lines(RIVAL)
                .filter(line -> number(line, 1) / seconds() >= 5)
                .limit(MAX_NAMED)
                .map(line -> "%s (PID %s, %s of a CPU)"
                        .formatted(
                                Figures.foreign(line.group(3)),
                                line.group(2),
                                Figures.percent(number(line, 1) / 100 / seconds())))
                .collect(Collectors.joining(", "));
        return Optional.of("etcd is short of CPU time, which also makes its disk look slow"
                + (rivals.isEmpty() ? "" : "; the busiest processes are " + rivals));
    }

    /** Those with the most connections, and the one with the most traffic. */
    String clients() {
        return Stream.concat(
                        lines(CLIENT)
                                .sorted(highestFirst(1).thenComparing(highestFirst(2)))
                                .limit(MAX_NAMED),
                        lines(CLIENT).min(highestFirst(2)).stream())
                .map(line -> "%s%s (%s connection%s, %s/s)"
                        .formatted(
                                line.group(4).isEmpty() ? "" : Figures.foreign(line.group(4)) + " on ",
                                Figures.foreign(line.group(3)),
                                line.group(1),
                                number(line, 1) == 1 ? "" : "s",
                                Figures.bytes(number(line, 2) / seconds())))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The bytes per second that other processes write to the file system of the write-ahead log. */
    double otherWrites() {
        return lines(WRITER)
                .filter(line -> !line.group(4).isEmpty())
                .mapToDouble(line -> number(line, 1) / seconds())
                .sum();
    }

    /** The device of the write-ahead log, and who else writes to it. */
    public String disk() {
        String device = lines(DEVICE)
                .map(line -> Figures.foreign(line.group(2))
                        + (number(line, 1) < 0
                                ? ""
                                : ", which is busy %s of the time"
                                        .formatted(Figures.percent(Math.min(1, number(line, 1) / 1e3 / seconds())))))
                .findFirst()
                .orElse("an unknown device");
        String writers = lines(WRITER)
                .filter(line -> number(line, 1) / seconds() >= NOTABLE_WRITES)
                .limit(MAX_NAMED)
                .map(line -> "%s (PID %s, %s/s, %s)"
                        .formatted(
                                Figures.foreign(line.group(3)),
                                line.group(2),
                                Figures.bytes(number(line, 1) / seconds()),
                                line.group(4).isEmpty() ? "perhaps to another device" : Figures.foreign(line.group(4))))
                .collect(Collectors.joining(", "));
        return "the WAL is on " + device
                + (writers.isEmpty() ? "; no other process was seen to write much" : "; other writers: " + writers);
    }
}
