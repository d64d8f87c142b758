package dev.quorate.backup.destination;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.backup.snapshot.SnapshotDirectory;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.changes.BackupPosition;
import dev.quorate.format.changes.ChangeBatch;
import dev.quorate.format.changes.ChangeFrames;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.format.changes.RebuiltSnapshot;
import dev.quorate.format.changes.SavedRevision;
import dev.quorate.format.snapshot.SnapshotFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** A destination with one series, in which revision N puts the key N and is seen N minutes after {@link #START}. */
public final class WrittenDestination {

    static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

    private final Path directory;

    public WrittenDestination(Path directory) {
        this.directory = directory;
    }

    public static Instant time(long revision) {
        return START.plus(Duration.ofMinutes(revision));
    }

    static SavedRevision revision(long revision) {
        KeyValue key = new KeyValue(Bytes.of("key" + revision), Bytes.of("value"), revision, revision, 1, 0);
        return new SavedRevision(
                revision,
                time(revision).minusSeconds(1),
                time(revision),
                List.of(new WatchEvent(WatchEvent.Type.PUT, key, Optional.empty())));
    }

    static ChangeFileName name(int number, long after) {
        return new ChangeFileName(START, number, after, time(after + 1));
    }

    static byte[] batch(SavedRevision saved) {
        return ChangeFrames.batch(
                new ChangeBatch(new BackupPosition(saved.revision(), saved.seen(), 0, 0), List.of(saved), Map.of()));
    }

    /** Writes the file {@code number}, with a batch for each revision. */
    public Path changes(int number, long after, long last, boolean continued) throws IOException {
        String name = name(number, after).text();
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ChangeFrames.beginning(
                new ChangeHeader(name, "prod", 7, "test", snapshotName(1).text(), "")));
        LongStream.rangeClosed(after + 1, last).forEach(revision -> bytes.writeBytes(batch(revision(revision))));
        if (continued) {
            bytes.writeBytes(ChangeFrames.end(name(number + 1, last).text()));
        }
        return Files.write(directory.resolve(name), bytes.toByteArray());
    }

    static SnapshotName snapshotName(long revision) {
        return new SnapshotName(START, revision, time(revision).plusSeconds(1));
    }

    /** Writes the snapshot of {@code revision}, with its manifest. */
    public Path snapshot(long revision) throws IOException, DamagedException {
        return snapshot(snapshotName(revision), WrittenDestination::revision);
    }

    /** @param history gives the changes of each revision */
    Path snapshot(SnapshotName name, LongFunction<SavedRevision> history) throws IOException, DamagedException {
        long revision = name.revision();
        Path empty = directory.resolve("empty");
        try (BoltWriter writer = new BoltWriter(PrivateFiles.open(empty))) {
            for (String bucket : List.of("key", "lease", "meta")) {
                writer.bucket(bucket.getBytes(StandardCharsets.UTF_8)).end();
            }
            writer.finish();
        }
        Path file = directory.resolve(name.text());
        try (BoltDatabase base = BoltDatabase.open(empty)) {
            RebuiltSnapshot.write(base, upTo(revision, history), revision, file);
        }
        Files.delete(empty);
        Files.writeString(
                SnapshotDirectory.manifest(file),
                "{\"saved\":\"%s\",\"cluster\":\"prod\",\"revision\":%d,\"sha256\":\"%s\"}"
                        .formatted(name.saved().minusSeconds(1), revision, new SnapshotFile(file).checkedDigest()));
        return file;
    }

    private static RebuiltSnapshot.Changes upTo(long revision, LongFunction<SavedRevision> history) {
        return new RebuiltSnapshot.Changes() {
            @Override
            public void forEach(Consumer<SavedRevision> action) {
                LongStream.rangeClosed(2, revision).mapToObj(history).forEach(action);
            }

            @Override
            public Optional<Long> ttl(long lease) {
                return Optional.empty();
            }
        };
    }
}
