package dev.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/**
 * Bounds in seconds, which only {@code scripts/bench bounds} measures and enforces: it runs one test at a time. Where tests run
 * side by side, a time shows the load of the machine, so it is not judged.
 */
public final class TimeBounds {

    /** Names the file that gets a row of a Markdown table for each time. */
    private static final String TABLE_PROPERTY = "quorate.bounds";

    private TimeBounds() {}

    public static void measure(String what, Duration took, Duration bound) {
        String table = System.getProperty(TABLE_PROPERTY);
        if (table == null) {
            return;
        }
        String row = "| %s | %d ms | %d ms |%n".formatted(what, took.toMillis(), bound.toMillis());
        try {
            Files.writeString(Path.of(table), row, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        assertThat(took).as(what).isLessThan(bound);
    }

    /** @param start as {@link System#nanoTime} gave it */
    public static void measureSince(String what, long start, Duration bound) {
        measure(what, Duration.ofNanos(System.nanoTime() - start), bound);
    }
}
