package dev.quorate.format.snapshot;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The compression and archive formats that a snapshot can be read from. */
public enum Packing {
    GZIP(0, "\u001f\u008b"),
    ZSTD(0, "(\u00b5/\u00fd"),
    ZIP(0, "PK\3\4"),
    TAR(257, "ustar");

    /** How many bytes identify a format. */
    static final int HEAD = 512;

    private static final Pattern SUFFIX = Pattern.compile("\\.(gz|zst|zip|tgz|tar)$");

    private final int offset;
    private final String magic;

    Packing(int offset, String magic) {
        this.offset = offset;
        this.magic = magic;
    }

    /** The format of {@code file}, by its content; empty for any other file. */
    public static Optional<Packing> of(SnapshotFile file) {
        if (!Files.isRegularFile(file.path())) {
            return Optional.empty();
        }
        return SnapshotFaults.reading(file.shown(), () -> {
            try (InputStream content = Files.newInputStream(file.path())) {
                return of(content.readNBytes(HEAD));
            }
        });
    }

    static Optional<Packing> of(byte[] head) {
        String text = new String(head, StandardCharsets.ISO_8859_1);
        return Stream.of(values())
                .filter(format -> text.startsWith(format.magic, format.offset))
                .findFirst();
    }

    /** Whether a file name ends as those of these formats do. */
    public static boolean isSuggestedBy(String name) {
        return SUFFIX.matcher(name).find();
    }
}
