package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.document.JsonReader;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of etcd's log as a person reads it: without its own time, its place in etcd's source and JSON's punctuation.
 *
 * @param level empty if the line has none, like those of systemd
 */
record ShownMessage(String level, String text) {

    private static final Pattern CONSOLE =
            Pattern.compile("(?s)\\S+\\s+(debug|info|warn|error|panic|fatal)\\s+(?:\\S+\\s+)?\\S+\\.go:\\d+\\s+(.*)");
    private static final Pattern CAPNSLOG = Pattern.compile("(?s)\\S+ \\S+ ([DINWEC]) \\| (.*)");
    private static final Map<String, String> LEVELS = Map.of("D", "debug", "W", "warn", "E", "error", "C", "fatal");
    private static final Set<String> ROUTINE = Set.of("debug", "info");
    private static final Set<String> NO_DETAILS =
            Set.of("level", "ts", "logger", "caller", "msg", "error", "stacktrace", "local-member-id");

    /** A line in an unknown format is kept as it is. */
    static ShownMessage of(String line) {
        if (line.startsWith("{")) {
            return ofJson(line);
        }
        Matcher console = CONSOLE.matcher(line);
        if (console.matches()) {
            return new ShownMessage(console.group(1), console.group(2).replace('\t', ' '));
        }
        Matcher old = CAPNSLOG.matcher(line);
        return old.matches()
                ? new ShownMessage(LEVELS.getOrDefault(old.group(1), "info"), old.group(2))
                : new ShownMessage("", line);
    }

    private static ShownMessage ofJson(String line) {
        try {
            List<PlainValue> values =
                    JsonReader.values(line, fault -> OperatorException.of(ExitCode.INVALID_INPUT, fault.description()));
            return values.size() == 1 && values.getFirst().has("msg")
                    ? ofFields(values.getFirst())
                    : new ShownMessage("", line);
        } catch (OperatorException _) {
            return new ShownMessage("", line);
        }
    }

    /** The other fields of a warning or an error say which peer, file or request it is about. */
    private static ShownMessage ofFields(PlainValue entry) {
        StringBuilder text = new StringBuilder(entry.text("msg"));
        if (!entry.text("error").isEmpty()) {
            text.append(": ").append(entry.text("error"));
        }
        if (!ROUTINE.contains(entry.text("level"))) {
            entry.fields().forEach((name, value) -> {
                if (!NO_DETAILS.contains(name) && !value.texts().isEmpty()) {
                    text.append("  ").append(name).append('=').append(String.join(",", value.texts()));
                }
            });
        }
        return new ShownMessage(entry.text("level"), text.toString().strip().replace('\n', ' '));
    }
}
