package dev.quorate.backup.destination;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a change file.
 *
 * @param series when the series began
 * @param number counts the files of the series, from 1
 * @param after the last revision before those of this file
 * @param begun nothing in this file was seen earlier, and nothing in those before it later
 */
public record ChangeFileName(Instant series, int number, long after, Instant begun) {

    private static final Pattern NAME = Pattern.compile(
            NameTime.PATTERN + "-(\\d{6,9})-r(0|[1-9]\\d{0,18})-" + NameTime.PATTERN + "\\.changes(?:\\.\\d{1,12})?");

    /** @param name of the file or of one of its pieces */
    static Optional<ChangeFileName> parse(String name) {
        return NameTime.parse(
                NAME,
                name,
                parts -> new ChangeFileName(
                        NameTime.parse(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Long.parseUnsignedLong(parts.group(3)),
                        NameTime.parse(parts.group(4))));
    }

    public String text() {
        return beginning(series, number) + "r" + after + "-" + NameTime.text(begun) + ".changes";
    }

    /** The name of the piece that begins at the byte {@code offset}, in storage that cannot append. */
    public String piece(long offset) {
        return text() + "." + offset;
    }

    static String beginning(Instant series, int number) {
        return String.format(Locale.ROOT, "%s-%06d-", NameTime.text(series), number);
    }
}
