package dev.quorate.console.history;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;

/**
 * @param line as typed, with secrets replaced; may contain line ends
 * @param status the exit status if the line failed, otherwise 0
 */
public record HistoryEntry(Instant time, String line, int status) {

    public HistoryEntry(Instant time, String line) {
        this(time, line, 0);
    }

    /** One line of a file: seconds since 1970, {@code :STATUS} if it failed, a space, and the escaped line. */
    String format() {
        return time.getEpochSecond() + (status == 0 ? "" : ":" + status) + " "
                + line.replace("\\", "\\\\").replace("\n", "\\n");
    }

    /** Empty if {@code text} is not an entry, such as the rest of one that was cut off. */
    static Optional<HistoryEntry> parse(String text) {
        int blank = text.indexOf(' ');
        if (blank < 0) {
            return Optional.empty();
        }
        try {
            int colon = text.lastIndexOf(':', blank);
            Instant time = Instant.ofEpochSecond(Long.parseLong(text, 0, colon < 0 ? blank : colon, 10));
            int status = colon < 0 ? 0 : Integer.parseInt(text, colon + 1, blank, 10);
            return Optional.of(new HistoryEntry(time, unescape(text, blank + 1), status));
        } catch (NumberFormatException | DateTimeException e) {
            return Optional.empty();
        }
    }

    private static String unescape(String text, int from) {
        StringBuilder line = new StringBuilder();
        for (int i = from; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == '\\' && i + 1 < text.length()) {
                i++;
                character = text.charAt(i) == 'n' ? '\n' : text.charAt(i);
            }
            line.append(character);
        }
        return line.toString();
    }
}
