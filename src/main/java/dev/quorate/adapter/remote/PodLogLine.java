package dev.quorate.adapter.remote;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A line that a container has written. Its runtime stores it as {@code TIME STREAM F TEXT}, with {@code P} for a part of a long line. */
public record PodLogLine(Instant time, String text) {
    /** The lines that a container engine or kubectl prints with {@code --timestamps}. */
    public static List<PodLogLine> ofTimestamped(String log) {
        return all(log.lines().map(line -> line.replaceFirst(" ", " stdout F ")).toList());
    }

    /** Leaves out what has another form, such as a line that is still being written. */
    static List<PodLogLine> all(List<String> stored) {
        List<PodLogLine> lines = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        for (String line : stored) {
            String[] fields = line.split(" ", 4);
            Optional<Instant> time = fields.length == 4 ? time(fields[0]) : Optional.empty();
            if (time.isPresent()) {
                text.append(fields[3]);
                if (!fields[2].equals("P")) {
                    lines.add(new PodLogLine(time.get(), text.toString()));
                    text.setLength(0);
                }
            }
        }
        return lines;
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
