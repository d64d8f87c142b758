package dev.quorate.backup.destination;

import dev.quorate.backup.snapshot.SnapshotCompression;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a snapshot of a series.
 *
 * @param series when the series began
 * @param saved when the snapshot was complete
 */
public record SnapshotName(Instant series, long revision, Instant saved, boolean compressed) {

    private static final Pattern NAME =
            Pattern.compile(NameTime.PATTERN + "-r(0|[1-9]\\d{0,18})-" + NameTime.PATTERN + "\\.db(\\.gz)?");

    public SnapshotName(Instant series, long revision, Instant saved) {
        this(series, revision, saved, false);
    }

    public static Optional<SnapshotName> parse(String name) {
        return NameTime.parse(
                NAME,
                name,
                parts -> new SnapshotName(
                        NameTime.parse(parts.group(1)),
                        Long.parseUnsignedLong(parts.group(2)),
                        NameTime.parse(parts.group(3)),
                        parts.group(4) != null));
    }

    public String text() {
        return NameTime.text(series) + "-r" + revision + "-" + NameTime.text(saved) + ".db"
                + (compressed ? SnapshotCompression.SUFFIX : "");
    }
}
