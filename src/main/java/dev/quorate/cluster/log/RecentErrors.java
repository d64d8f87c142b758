package dev.quorate.cluster.log;

import dev.quorate.adapter.etcd.KnownLogLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The errors at the end of a member's log.
 *
 * @param errors those of its last run, without the fatal one, each once; those that Quorate cannot explain come first
 * @param sameExits how often it has recently exited with the error that ended its last run
 */
public record RecentErrors(List<Repeated> errors, int sameExits, RecurringFaults recurring) {

    /** Several runs of a member that exits at once, or a minute of one that holds elections. */
    public static final int LINES = 400;

    private static final Duration RECENT = Duration.ofMinutes(10);

    /** A member that serves must still be logging an error, and more often than by chance. */
    private static final Duration ONGOING = Duration.ofMinutes(2);

    /** etcd probes its peers every few seconds, so an older error has been repaired. */
    private static final Duration CURRENT = Duration.ofSeconds(20);

    /** About as long as a diagnosis takes, so that an error from before a repair gets no step. */
    private static final Duration JUST_NOW = Duration.ofSeconds(4);

    private static final int OFTEN = 3;

    private static final String READY = "ready to serve client requests";

    /** etcd serves no client until it has announced itself through the cluster. The second form is that of etcd 3.4. */
    private static final Pattern NOT_ANNOUNCED =
            Pattern.compile("failed to publish local member|etcdserver: publish error");

    /** After such a line, the earlier errors of a member that serves may have been repaired. */
    private static final Pattern RECOVERED = Pattern.compile(
            "^Started |" + READY + "|established (a )?TCP streaming|elected leader|finished defragmenting");

    /** What fails after such a line fails because somebody is stopping etcd. */
    private static final Pattern STOPPING = Pattern.compile("^Stopping |signal[,;] shutting down");

    private static final Pattern ABOUT_PEER = Pattern.compile("peer|probe|cluster ID|DNSNames");

    /** Quorate causes this itself when it finds out why a handshake fails, and it keeps no member from serving. */
    private static final String PLAIN_CLIENT = "on client endpoint: tls: first record does not look like";

    public RecentErrors(List<Repeated> errors, int sameExits) {
        this(errors, sameExits, RecurringFaults.NONE);
    }

    /** The last of the lines with the same error. */
    public record Repeated(LogLine line, int times) {}

    /** For a member that does not serve. Lines without a time count as recent. */
    public static RecentErrors ofFailing(List<String> log, Instant now) {
        List<String> recent = since(log, now.minus(RECENT));
        Optional<String> fatal = LogReason.fatal(recent);
        long exits = fatal.map(reason -> recent.stream()
                        .filter(line -> LogLine.shape(LogReason.shorten(line)).equals(LogLine.shape(reason)))
                        .count())
                .orElse(0L);
        List<Repeated> current = besides(fatal, LogReason.newestRun(recent));
        return new RecentErrors(
                current.isEmpty() && (fatal.isPresent() || restartedItself(recent))
                        ? besides(fatal, LogReason.lastRun(recent))
                        : current,
                (int) exits,
                RecurringFaults.in(recent));
    }

    /** Whether the member has yet to serve its first client. {@code log} must be recent, because its level may hide that it is ready. */
    public static boolean showUnfinishedStart(List<String> log) {
        return sinceReady(log).stream().anyMatch(NOT_ANNOUNCED.asPredicate());
    }

    /** What preceded a good start has not kept the member from serving. */
    private static List<String> sinceReady(List<String> log) {
        return log.reversed().stream()
                .takeWhile(line -> !line.contains(READY))
                .toList()
                .reversed();
    }

    /** The errors from before a start by a person may have been repaired. */
    private static boolean restartedItself(List<String> log) {
        int start = log.size() - LogReason.newestRun(log).size();
        return log.subList(0, start).reversed().stream()
                .takeWhile(line -> !line.contains(": Failed with result ") && !line.contains(": Deactivated "))
                .anyMatch(line -> line.contains("Scheduled restart"));
    }

    private static List<Repeated> besides(Optional<String> fatal, List<String> run) {
        return grouped(sinceReady(run).stream()
                .takeWhile(STOPPING.asPredicate().negate())
                .map(LogLine::of)
                .filter(line -> !line.text().contains(PLAIN_CLIENT))
                .filter(line -> fatal.filter(
                                reason -> reason.contains(detail(line).replaceFirst("\\.{3}$", "")))
                        .isEmpty())
                .toList());
    }

    /** The errors of etcd 3.4 have no time, so they may be old. */
    public static RecentErrors ofServing(List<String> log, Instant now) {
        List<LogLine> lines = log.reversed().stream()
                .takeWhile(line -> !RECOVERED.matcher(line).find())
                .map(LogLine::of)
                .takeWhile(
                        line -> line.time().filter(now.minus(ONGOING)::isAfter).isEmpty())
                .toList();
        boolean timed = log.stream().anyMatch(line -> line.startsWith("{"));
        return new RecentErrors(
                grouped(lines.reversed()).stream()
                        .filter(each -> !timed || each.line().time().isPresent())
                        .filter(each -> each.times() >= OFTEN && !each.line().isSymptom())
                        .toList(),
                0,
                RecurringFaults.in(since(log, now.minus(RECENT))));
    }

    /** What explains an error that still recurs in one of {@code logs}. Those of clients keep no member from taking part. */
    public static Optional<KnownLogLine> cause(Stream<RecentErrors> logs, Instant now) {
        return KnownLogLine.causeIn(logs.flatMap(log -> log.telling().stream())
                .filter(each -> each.times() > 1
                        && ABOUT_PEER.matcher(each.line().message()).find())
                .filter(each ->
                        each.line().time().filter(now.minus(CURRENT)::isAfter).isEmpty())
                .map(each -> each.line().text())
                .toList());
    }

    /** What explains an error of the last seconds. Checks find out more exactly whether there is a lack of space. */
    public Optional<KnownLogLine> ongoingCause(Instant now) {
        return KnownLogLine.causeIn(telling().stream()
                .map(Repeated::line)
                .filter(line ->
                        line.time().filter(now.minus(JUST_NOW)::isBefore).isPresent()
                                && !line.text().contains(" space"))
                .map(LogLine::text)
                .toList());
    }

    /** Without the errors that were last logged before {@code time}. */
    public RecentErrors after(Instant time) {
        return new RecentErrors(
                errors.stream()
                        .filter(each -> each.line().time().filter(time::isAfter).isEmpty())
                        .toList(),
                sameExits,
                recurring);
    }

    /** The errors that say more than that another side is gone. */
    public List<Repeated> telling() {
        return errors.stream().filter(each -> !each.line().isSymptom()).toList();
    }

    /** Whether the member has met a certificate from a CA that it does not trust. */
    public boolean rejectsAuthority() {
        return errors.stream().anyMatch(each -> each.line().text().contains("signed by unknown authority"));
    }

    /** A line without a time, such as one of a panic, belongs to the line before it. */
    private static List<String> since(List<String> log, Instant start) {
        List<String> recent = new ArrayList<>();
        boolean old = false;
        for (String line : log) {
            Optional<Instant> time = LogLine.of(line).time();
            old = time.map(start::isAfter).orElse(old);
            if (old) {
                recent.clear();
            } else {
                recent.add(line);
            }
        }
        return recent;
    }

    private static String detail(LogLine line) {
        return line.error().isEmpty() ? line.message() : line.error();
    }

    /** Several messages with one error, or with one known cause, are one fault. */
    private static List<Repeated> grouped(List<LogLine> lines) {
        Map<String, Repeated> groups = new LinkedHashMap<>();
        for (LogLine line : lines) {
            if (line.level() == LogLine.Level.ERROR) {
                groups.merge(
                        LogLine.shape(detail(line)),
                        new Repeated(line, 1),
                        (earlier, _) -> new Repeated(line, earlier.times() + 1));
            }
        }
        Map<String, Repeated> causes = new LinkedHashMap<>();
        groups.forEach((shape, each) -> causes.merge(
                KnownLogLine.causeIn(List.of(each.line().text()))
                        .map(KnownLogLine::text)
                        .orElse(shape),
                each,
                (first, other) -> new Repeated(
                        other.line()
                                        .time()
                                        .flatMap(time -> first.line().time().filter(time::isAfter))
                                        .isPresent()
                                ? other.line()
                                : first.line(),
                        first.times() + other.times())));
        return causes.values().stream()
                .sorted(Comparator.comparing((Repeated each) ->
                                KnownLogLine.in(each.line().text()).isPresent())
                        .thenComparingInt(each -> -each.times()))
                .toList();
    }
}
