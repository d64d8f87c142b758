package dev.quorate.change.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the reason why etcd ended in the last lines of its log. */
public final class LogReason {

    private static final Pattern GRAVE = Pattern.compile("\"level\":\"(fatal|panic)\"| [CF] \\| |^panic: ");
    /** A configuration that etcd refuses is only a warning; systemd names the step at which it could not run the program. */
    private static final Pattern ERROR = Pattern.compile("\"error\":\"|: Failed at step |: Control process exited");

    private static final Pattern FIELD = Pattern.compile("\"(msg|error)\":\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    private static final int LAST_LINES = 50;

    private LogReason() {}

    /** The reason why the member of {@code node} ended, from the end of its log. */
    public static String of(Node node) throws InterruptedException {
        return of(node.host().services().logTail(node.service(), LAST_LINES));
    }

    /** The last fatal line or panic, shortened to its message; empty if there is none, as after a kill. */
    public static Optional<String> fatal(Node node) throws InterruptedException {
        return last(node.host().services().logTail(node.service(), LAST_LINES), GRAVE)
                .map(LogReason::shorten);
    }

    /** The last fatal line or panic, shortened to its message; else the last line with an error, else the last line. */
    public static String of(List<String> lines) {
        List<String> spoken =
                lastAttempt(lines).stream().filter(line -> !line.isBlank()).toList();
        if (spoken.isEmpty()) {
            return "its log says nothing";
        }
        return shorten(last(spoken, GRAVE).or(() -> last(spoken, ERROR)).orElseGet(spoken::getLast));
    }

    /** Without what was written before the last start that systemd reports as failed: those errors are another process's. */
    private static List<String> lastAttempt(List<String> lines) {
        int started = 0;
        int failed = 0;
        for (int index = 0; index < lines.size(); index++) {
            if (lines.get(index).startsWith("Starting ")) {
                started = index;
            } else if (lines.get(index).contains(": Failed with result ")) {
                failed = started;
            }
        }
        return lines.subList(failed, lines.size());
    }

    private static Optional<String> last(List<String> lines, Pattern kind) {
        return lines.reversed().stream()
                .filter(line -> kind.matcher(line).find())
                .findFirst();
    }

    private static String shorten(String line) {
        StringBuilder said = new StringBuilder();
        Matcher field = FIELD.matcher(line);
        while (field.find()) {
            said.append(said.isEmpty() ? "" : ": ").append(field.group(2).replace("\\\"", "\""));
        }
        return said.isEmpty() ? line.strip() : said.toString();
    }
}
