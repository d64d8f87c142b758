package dev.quorate.cluster.clients;

import dev.quorate.base.environment.OwnSockets;
import dev.quorate.base.failure.Excerpt;
import dev.quorate.cluster.log.LogLine;
import dev.quorate.kernel.output.Visible;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The refusals of one client by one member, for one reason.
 *
 * @param source an address or, for a failed login, a user: etcd logs only one of them
 * @param last empty if the log has no times, as with etcd 3.4
 * @param anyPort whether the log does not say which port was used, so that the source may be another member
 */
public record RefusedClient(
        String member, String source, RefusalReason reason, int times, Optional<Instant> last, boolean anyPort) {

    private static final Pattern REJECTED = Pattern.compile("rejected connection(?! on peer endpoint)");
    private static final Pattern ADDRESS =
            Pattern.compile("(?:\"remote-addr\": ?|rejected connection from )\"\\[?([\\w.:%]+?)]?:\\d+\"");
    private static final Pattern LOGIN = Pattern.compile(
            "invalid authentication was requested.*\"user\": ?\"((?:[^\"\\\\]|\\\\.){0,200})\"|invalid authentication request to user (.{0,200}) was issued");
    private static final String STARTED = "ready to serve client requests";
    private static final Duration RECENT = Duration.ofHours(1);
    private static final int MAX_USER = 60;

    /** Quorate's checks make a few connections for each command. A client that is locked out tries far more often. */
    private static final int MORE_THAN_PROBES = 10;

    /** Those of the last hour. Refusals from before the member's last start may have been repaired by it. */
    static List<RefusedClient> recentIn(String member, List<String> log, Instant now) {
        List<String> run = log.reversed().stream()
                .takeWhile(line -> !line.contains(STARTED))
                .toList()
                .reversed();
        return grouped(run.stream()
                .flatMap(line -> of(member, line).stream())
                .filter(each -> each.last.filter(now.minus(RECENT)::isAfter).isEmpty()));
    }

    public static List<RefusedClient> in(String member, List<String> lines) {
        return grouped(lines.stream().flatMap(line -> of(member, line).stream()));
    }

    private static List<RefusedClient> grouped(Stream<RefusedClient> refusals) {
        Map<List<Object>, RefusedClient> groups = new LinkedHashMap<>();
        refusals.forEach(each -> groups.merge(List.of(each.source, each.reason), each, RefusedClient::followedBy));
        return List.copyOf(groups.values());
    }

    private RefusedClient followedBy(RefusedClient later) {
        return new RefusedClient(member, source, reason, times + later.times, later.last, anyPort);
    }

    private static Optional<RefusedClient> of(String member, String line) {
        Matcher login = LOGIN.matcher(line);
        if (login.find()) {
            String user = Visible.line(Excerpt.of(login.group(login.group(1) == null ? 2 : 1), MAX_USER));
            return Optional.of(new RefusedClient(
                    member, user, RefusalReason.LOGIN, 1, LogLine.of(line).time(), false));
        }
        Matcher address = ADDRESS.matcher(line);
        if (!REJECTED.matcher(line).find() || !address.find()) {
            return Optional.empty();
        }
        boolean anyPort = !line.contains(" on client endpoint");
        return RefusalReason.ofHandshake(line)
                .map(reason -> new RefusedClient(
                        member, address.group(1), reason, 1, LogLine.of(line).time(), anyPort));
    }

    /** Whether these may be nothing but Quorate's own checks. */
    public boolean mayBeOwn() {
        return reason.followsFromProbes() && times < MORE_THAN_PROBES && OwnSockets.isThisMachine(source);
    }

    /** Whether a client keeps trying, which a mistyped command on this machine does not explain. */
    public boolean isPersistent() {
        return times >= (reason == RefusalReason.LOGIN || OwnSockets.isThisMachine(source) ? MORE_THAN_PROBES : 3);
    }

    /** Whether it shows that a client is locked out of a member that has just been restarted, and that Quorate has been polling. */
    public boolean isLockedOut() {
        return reason == RefusalReason.ABANDONED ? isPersistent() : times > 1 || !mayBeOwn();
    }

    /** {@code 10.0.0.7}, or {@code user patroni}. */
    public String client() {
        return reason == RefusalReason.LOGIN ? "user " + source : source;
    }

    /** {@code etcd1 has refused 10.0.0.7 12 times: its certificate has expired}. */
    public String text() {
        return "%s has refused %s %s: %s"
                .formatted(member, client(), times == 1 ? "once" : times + " times", reason.text());
    }
}
