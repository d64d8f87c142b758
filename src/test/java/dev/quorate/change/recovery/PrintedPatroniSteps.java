package dev.quorate.change.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.patroni.PatroniCluster;
import dev.quorate.testing.patroni.PatroniNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator who resumes Patroni with the commands that a recovery has printed, and with nothing else.
 *
 * @param printed the output of the recovery
 */
record PrintedPatroniSteps(PatroniCluster patroni, String printed) {

    /** The first step. {@code copy} is the copy of patroni.dynamic.json, if the plan has asked for one. */
    void correctSettings(Path copy) {
        patroni.patronictl(find(printed, "patronictl (edit-config \\S+ --replace .*)")
                .replace("FILE", copy.toString())
                .split(" "));
        assertThat(run("show-config", "")).contains("pause: true");
    }

    /** The second step for one node. Its Patroni must not run. */
    void start(PatroniNode node) {
        node.start();
        node.awaitConnected();
    }

    /** The steps after Patroni has been started on every node. */
    void resume() {
        Instant end = Instant.now().plus(Duration.ofSeconds(Long.parseLong(find(printed, "Wait (\\d+) seconds"))));
        patroni.await("the printed time", () -> Instant.now().isAfter(end));
        if (!run("list", "").contains("Standby Leader") && patroni.primaries().isEmpty()) {
            PatroniNode best = mostAdvanced();
            if (!best.isRunning()) {
                run("restart", best.name());
            }
            if (patroni.primaries().isEmpty()) {
                run("failover", best.name());
            }
        }
        patroni.await("a leader", () -> run("list", "").matches("(?s).* Leader +\\| (running|streaming).*"));
        assertThat(patroni.primaries())
                .hasSize(patroni.patronictl("show-config").contains("standby_cluster") ? 0 : 1);
        run("resume", "");
    }

    /** Runs the printed command that begins with {@code patronictl SUBCOMMAND}. */
    String run(String subcommand, String node) {
        String command = find(printed, "patronictl (" + subcommand + " " + PatroniCluster.SCOPE + "[^'\\n]*)");
        return patroni.patronictl(command.replace("NODE", node).split(" "));
    }

    private record Progress(PatroniNode node, long timeline, boolean wasPrimary, long position) {}

    private PatroniNode mostAdvanced() {
        return patroni.nodes().stream()
                .map(PrintedPatroniSteps::progress)
                .max(Comparator.comparingLong(Progress::timeline)
                        .thenComparing(Progress::wasPrimary)
                        .thenComparingLong(Progress::position))
                .orElseThrow()
                .node();
    }

    private static Progress progress(PatroniNode node) {
        if (node.isRunning()) {
            String status = node.status();
            return new Progress(
                    node,
                    Long.parseLong(find(status, "\"timeline\": (\\d+)")),
                    false,
                    Long.parseLong(find(status, "\"replayed_location\": (\\d+)")));
        }
        String data = node.controlData();
        return new Progress(
                node,
                Math.max(
                        Long.parseLong(find(data, "checkpoint's TimeLineID: +(\\d+)")),
                        Long.parseLong(find(data, "ending loc's timeline: +(\\d+)"))),
                List.of("in production", "shut down").contains(find(data, "cluster state: +(.+)")),
                Math.max(position(data, "Latest checkpoint location"), position(data, "recovery ending location")));
    }

    private static long position(String data, String field) {
        return Long.parseLong(find(data, field + ": +0/(\\w+)"), 16);
    }

    private static String find(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }
}
