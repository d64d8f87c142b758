package dev.quorate.session;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads and writes the file of a context: one {@code word: value} per line; empty lines and lines that begin with
 * {@code #} are ignored. Invalid endpoints, which older versions saved, fail only when they are used, so that the
 * context can still be left, shown and deleted.
 */
final class ContextFile {

    private ContextFile() {}

    static String format(SettingValues values) {
        StringBuilder text = new StringBuilder();
        values.words()
                .forEach((name, word) -> text.append(name.word())
                        .append(": ")
                        .append(onOneLine(name, word))
                        .append('\n'));
        return text.toString();
    }

    static SettingValues parse(Path file, List<String> lines) {
        SettingValues values = SettingValues.NONE;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            values = values.overlaidBy(setting(file + ":" + (i + 1), line));
        }
        return values;
    }

    /** Only the endpoints, whatever else {@code lines} contain. */
    static List<Endpoint> endpoints(List<String> lines) {
        return values(SettingName.ENDPOINTS, lines)
                .flatMap(value -> Stream.of(value.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(Endpoint::new)
                .toList();
    }

    static Stream<String> values(SettingName name, List<String> lines) {
        String word = name.word() + ":";
        return lines.stream()
                .filter(line -> line.startsWith(word))
                .map(line -> line.substring(word.length()).strip());
    }

    private static SettingValues setting(String place, String line) {
        int colon = line.indexOf(':');
        String word = line.substring(0, Math.max(colon, 0)).strip();
        SettingName name = SettingName.of(word)
                .filter(known -> known.part() != SettingName.Part.LINE && !known.secret())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        place + ": \"" + (colon < 0 ? line : word) + "\" is not a context setting",
                        "write one setting per line, such as endpoints: 10.0.0.1:2379"));
        String value = line.substring(colon + 1).strip();
        SettingValues read = new SettingValues(Map.of(name, value));
        return name == SettingName.ENDPOINTS ? read : read.checked(any -> place + ": " + any.word());
    }

    private static String onOneLine(SettingName name, String word) {
        if (word.lines().count() > 1) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, name.word() + " contains a line break");
        }
        return word;
    }
}
