package dev.quorate.cluster.log;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The faults in a member's log that come and go, so that one look at the cluster can miss them.
 *
 * @param crashes how the runs ended that had served clients before they failed
 * @param returned the hexadecimal ID of a peer, for each time that the member has connected to it in its newest run
 */
public record RecurringFaults(List<String> crashes, List<String> returned) {

    public static final RecurringFaults NONE = new RecurringFaults(List.of(), List.of());

    private static final int OFTEN = 3;
    private static final Pattern PEER_ACTIVE =
            Pattern.compile("peer (?:became active\\W+peer-id\\W+|(?=\\w+ became active))(\\p{XDigit}+)");
    /** A connection that is reset is opened again before its peer counts as inactive. Each direction has its own. */
    private static final List<Pattern> STREAMS = Stream.of("reader", "writer")
            .map(side -> Pattern.compile(
                    "established (?=.*(?:%1$s-type\":\"stream Message|stream Message %1$s)).*(?:remote-peer-id\":\"|with peer )(\\p{XDigit}+)"
                            .formatted(side)))
            .toList();

    private static final Pattern BY_LIMIT = Pattern.compile("'(timeout|watchdog|oom-kill)'$");
    private static final Pattern FAILED_RUN = Pattern.compile(": Failed with result '([\\w-]+)'");

    static RecurringFaults in(List<String> recent) {
        List<String> run = LogReason.newestRun(recent);
        List<String> returned = new ArrayList<>(peers(PEER_ACTIVE, run));
        for (Pattern stream : STREAMS) {
            List<String> opened = peers(stream, run);
            opened.stream()
                    .filter(peer -> Collections.frequency(opened, peer) > OFTEN)
                    .forEach(returned::add);
        }
        return new RecurringFaults(crashes(recent), returned);
    }

    /** etcd opens a stream several times while members start together, so the lines of one second count once for each peer. */
    private static List<String> peers(Pattern pattern, List<String> run) {
        List<String> peers = new ArrayList<>();
        Set<String> counted = new HashSet<>();
        for (String line : run) {
            Matcher found = pattern.matcher(line);
            if (found.find()) {
                Optional<Instant> time = LogLine.of(line).time();
                if (time.isEmpty()
                        || counted.add(found.group(1) + " " + time.get().getEpochSecond())) {
                    peers.add(found.group(1));
                }
            }
        }
        return peers;
    }

    /** A member that is restarted automatically looks well between its crashes. A stop by a person begins a new count. */
    private static List<String> crashes(List<String> recent) {
        List<String> crashes = new ArrayList<>();
        int ready = -1;
        for (int index = 0; index < recent.size(); index++) {
            String line = recent.get(index);
            Matcher failed = FAILED_RUN.matcher(line);
            if (line.contains("ready to serve client requests")
                    && LogLine.of(line).time().isPresent()) {
                ready = index;
            } else if (ready >= 0 && failed.find()) {
                crashes.add(LogReason.fatal(recent.subList(ready, index))
                        .orElse("systemd's result was '" + failed.group(1) + "'"));
                ready = -1;
            } else if (line.startsWith("Stopped ")
                    && index > 0
                    && !recent.get(index - 1).contains("Scheduled restart")) {
                crashes.clear();
                ready = -1;
            }
        }
        return crashes;
    }

    /** Whether another crash is to be expected. A full disk and the like do not count, because other checks know if they are over. */
    public boolean keepsCrashing() {
        return crashes.stream()
                                .filter(end -> !LogReason.isCheckedBeforeStart(end))
                                .count()
                        >= OFTEN
                || crashes.stream().filter(BY_LIMIT.asPredicate()).count() > 1;
    }

    /** Whether the member keeps losing and regaining its connection to this peer. */
    public boolean keepsLosing(String peer) {
        return Collections.frequency(returned, peer) > OFTEN;
    }
}
