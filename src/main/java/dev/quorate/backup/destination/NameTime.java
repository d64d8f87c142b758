package dev.quorate.backup.destination;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time as part of a file name. Such names sort by time. */
final class NameTime {

    static final String PATTERN = "(\\d{8}T\\d{6}\\.\\d{3}Z)";

    private static final DateTimeFormatter FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private NameTime() {}

    static String text(Instant time) {
        return FORMAT.format(time);
    }

    /** Empty unless {@code name} matches {@code pattern} and its times exist. */
    static <T> Optional<T> parse(Pattern pattern, String name, Function<Matcher, T> parts) {
        try {
            return Optional.of(pattern.matcher(name)).filter(Matcher::matches).map(parts);
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    static Instant parse(String text) {
        return FORMAT.parse(text, Instant::from);
    }
}
