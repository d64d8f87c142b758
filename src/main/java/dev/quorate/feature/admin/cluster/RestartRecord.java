package dev.quorate.feature.admin.cluster;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The processes that a restart is to replace. The record is kept until the restart is complete, so that running it
 * again after an interruption continues with the remaining members.
 *
 * @param ordered when the restart began
 * @param processes process IDs by member; 0 if none was running
 */
record RestartRecord(Instant ordered, Map<String, Long> processes) {

    /** Returns nothing if the file was truncated or edited. */
    static Optional<RestartRecord> parse(List<String> lines) {
        try {
            Map<String, Long> processes = new LinkedHashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] words = line.split(" ", 2);
                processes.put(words[0], Long.valueOf(words[1]));
            }
            return Optional.of(new RestartRecord(Instant.parse(lines.getFirst()), processes));
        } catch (DateTimeParseException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    String text() {
        return ordered + "\n"
                + processes.entrySet().stream()
                        .map(process -> process.getKey() + " " + process.getValue() + "\n")
                        .collect(Collectors.joining());
    }
}
