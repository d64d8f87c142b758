package dev.quorate.format.snapshot;

import java.io.InputStream;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/** The compression and archive formats that a snapshot can be read from. */
public enum Packing {
    GZIP(GzipCompressorInputStream::matches),
    ZSTD(ZstdUtils::matches),
    ZIP(ZipArchiveInputStream::matches),
    TAR(TarArchiveInputStream::matches);

    /** How many bytes identify a format. */
    static final int HEAD = 512;

    private static final Pattern SUFFIX = Pattern.compile("\\.(gz|zst|zip|tgz|tar)$");

    @SuppressWarnings("ImmutableEnumChecker") // a static method
    private final BiPredicate<byte[], Integer> signature;

    Packing(BiPredicate<byte[], Integer> signature) {
        this.signature = signature;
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

        return Stream.of(values())
                .filter(format -> format.signature.test(head, head.length))
                .findFirst();
    }

    /** Whether a file name ends as those of these formats do. */
    public static boolean isSuggestedBy(String name) {
        return SUFFIX.matcher(name).find();
    }
}
