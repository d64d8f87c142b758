package dev.quorate.cluster.shared;

import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.NodeSpec;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The stored form of a {@link SharedRecord}. {@code shared-record.sh} relies on its first three lines. */
final class SharedRecordText {

    static final int MAX_BYTES = 1 << 20;

    private static final String HEADING = "quorate-shared-record ";
    /** It differs from format 1 only by the mark of the safe defaults, which a release that does not know it would take away. */
    private static final int FORMAT = 2;

    private static final String CHECKSUM = "sha256 ";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{12}");
    private static final Pattern FIRST_LINE = Pattern.compile(HEADING + "(\\d{1,9})\n");

    private SharedRecordText() {}

    static String of(SharedRecord record) {
        List<String> lines = new ArrayList<>(List.of(
                HEADING + (record.files().text(StateFile.SAFE_DEFAULTS).isPresent() ? FORMAT : 1),
                "id " + record.id(),
                "ancestors " + String.join(" ", record.ancestors()),
                "name " + record.name()));
        record.filesSince().ifPresent(version -> lines.add("files-since " + version));
        record.backupsSince().ifPresent(version -> lines.add("backups-since " + version));
        record.changes()
                .forEach(change -> lines.add("change "
                        + String.join(
                                "\t",
                                change.time().toString(),
                                change.by(),
                                change.console(),
                                change.command(),
                                change.outcome().name(),
                                change.details(),
                                Long.toString(change.took().toMillis()))));
        record.replaced()
                .entries()
                .forEach(entry ->
                        lines.add(String.join(" ", "replaced", entry.setting(), entry.value(), entry.origin())));
        record.files().texts().forEach((name, text) -> {
            lines.add("file " + name);
            text.lines().forEach(line -> lines.add("| " + line));
        });
        return withChecksum(String.join("\n", lines) + "\n");
    }

    static String withChecksum(String body) {
        return body + CHECKSUM + Sha256.of(body.getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** Whether a later release has written {@code text} in a format of its own, or with settings of its own. */
    static boolean isNewer(String text) {
        Matcher first = FIRST_LINE.matcher(text);
        return (first.lookingAt() && Integer.parseInt(first.group(1)) > FORMAT)
                || parse(text)
                        .filter(record -> record.files().hasUnknownSettings())
                        .isPresent();
    }

    /** Empty if {@code text} is damaged, too large or newer. The content of its files is not checked here. */
    static Optional<SharedRecord> parse(String text) {
        String body = text.substring(0, text.lastIndexOf("\n" + CHECKSUM) + 1);
        if (text.length() > MAX_BYTES
                || !(text.startsWith(HEADING + FORMAT + "\n") || text.startsWith(HEADING + "1\n"))
                || !withChecksum(body).equals(text)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(body.lines().toList()));
        } catch (IllegalArgumentException | DateTimeException e) {
            Tolerated.failure("parse a shared record", e);
            return Optional.empty();
        }
    }

    private static SharedRecord parse(List<String> lines) {
        String name = values(lines, "name").findFirst().orElse("");
        if (!NodeSpec.isValidName(name)) {
            throw new IllegalArgumentException("invalid name");
        }
        return new SharedRecord(
                id(values(lines, "id").findFirst().orElse("")),
                values(lines, "ancestors")
                        .flatMap(line -> Stream.of(line.split(" ")))
                        .map(SharedRecordText::id)
                        .toList(),
                values(lines, "files-since").findFirst().map(SharedRecordText::id),
                values(lines, "backups-since").findFirst().map(SharedRecordText::id),
                name,
                values(lines, "change").map(SharedRecordText::change).toList(),
                new ReplacedSettings(values(lines, "replaced")
                        .map(SharedRecordText::replaced)
                        .toList()),
                files(lines));
    }

    private static Stream<String> values(List<String> lines, String key) {
        return lines.stream().filter(line -> line.startsWith(key + " ")).map(line -> line.substring(key.length() + 1));
    }

    private static String id(String word) {
        if (!ID.matcher(word).matches()) {
            throw new IllegalArgumentException("invalid ID");
        }
        return word;
    }

    private static String[] fields(String line, String separator, int count) {
        String[] fields = line.split(separator, -1);
        if (fields.length < count) {
            throw new IllegalArgumentException("too few fields");
        }
        return fields;
    }

    private static RecordedChange change(String line) {
        String[] fields = fields(line, "\t", 7);
        if (!fields[0].matches("\\d{4}-.*")) {
            throw new IllegalArgumentException("invalid year");
        }
        return new RecordedChange(
                Instant.parse(fields[0]),
                fields[1],
                fields[2],
                fields[3],
                RecordedChange.Outcome.valueOf(fields[4]),
                fields[5],
                Duration.ofMillis(Integer.parseInt(fields[6])));
    }

    private static ReplacedSettings.Entry replaced(String line) {
        String[] fields = fields(line, " ", 3);
        return new ReplacedSettings.Entry(id(fields[0]), id(fields[1]), id(fields[2]));
    }

    private static SharedFiles files(List<String> lines) {
        Map<String, StringBuilder> files = new TreeMap<>();
        var current = new StringBuilder();
        for (String line : lines) {
            if (line.startsWith("file ")) {
                current = new StringBuilder();
                files.put(line.substring("file ".length()), current);
            } else if (line.startsWith("| ")) {
                current.append(line.substring(2)).append('\n');
            }
        }
        return new SharedFiles(files.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, file -> file.getValue().toString())));
    }
}
