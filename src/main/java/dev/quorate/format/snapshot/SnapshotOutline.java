package dev.quorate.format.snapshot;

import dev.quorate.format.bolt.BoltDatabase;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a few pages tell of a snapshot or a database that is not on this machine. Nothing in it is verified.
 *
 * @param summary its prefixes and numbers of keys are those of the last changes only
 * @param sha256 the checksum at the end of the file, in hexadecimal; empty for a copy of a database
 */
public record SnapshotOutline(
        SnapshotSummary summary, SnapshotSample sample, Optional<String> sha256, Optional<SnapshotNote> note) {
    private static final int LAST_CHANGES = 8;

    /** Closes {@code file}. */
    public static SnapshotOutline of(Path shown, SeekableByteChannel file) {
        return SnapshotFaults.reading(shown, () -> {
            try (BoltDatabase database = BoltDatabase.open(file)) {
                var sampler = new SnapshotSample.Sampler(database);
                SnapshotSummary summary = SnapshotSummary.of(
                        database,
                        (contents, cluster) -> database.skim(
                                "key", LAST_CHANGES, BoltDatabase.Visitor.all(contents, cluster, sampler)));
                return new SnapshotOutline(
                        summary,
                        new SnapshotSample(OptionalLong.empty(), sampler.read()),
                        checksum(file),
                        SnapshotNote.in(file, database.size()));
            }
        });
    }

    private static Optional<String> checksum(SeekableByteChannel file) throws IOException {
        if (!TrailingDigest.within(file.size())) {
            return Optional.empty();
        }
        file.position(file.size() - TrailingDigest.LENGTH);
        return Optional.of(
                HexFormat.of().formatHex(Channels.newInputStream(file).readNBytes(TrailingDigest.LENGTH)));
    }
}
