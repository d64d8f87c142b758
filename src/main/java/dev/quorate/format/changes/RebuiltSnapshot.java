package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.salvage.BucketDirectory;
import dev.quorate.format.store.StoredKeys;
import dev.quorate.format.store.StoredMessage;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.BitSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the snapshot that a cluster would have saved at a revision, had it just been compacted: with the whole history, it
 * could be far above its quota. Everything but keys and their leases is copied from the older snapshot.
 */
public final class RebuiltSnapshot {

    /** In seconds, for a lease that ended before the follower could ask for its TTL. */
    private static final long UNKNOWN_TTL = 60;

    private static final Set<String> CHANGED_BUCKETS = Set.of("lease", "meta");

    private final long revision;
    private final Changes changes;
    private final BoltWriter writer;
    private final BitSet kept;
    private final Set<Long> leases;
    private int number;

    /** The revisions after the older snapshot, up to the wanted one. They are read twice. */
    public interface Changes {

        void forEach(Consumer<SavedRevision> action);

        /** The TTL in seconds with which a lease was granted, if it is known once all revisions have been read. */
        Optional<Long> ttl(long lease);
    }

    private RebuiltSnapshot(long revision, Changes changes, BoltWriter writer, SurvivingEntries surviving) {
        this.revision = revision;
        this.changes = changes;
        this.writer = writer;
        this.kept = surviving.numbers();
        this.leases = surviving.leases();
    }

    /** @param target must not exist; it is incomplete if this fails */
    public static void write(BoltDatabase base, Changes changes, long revision, Path target)
            throws IOException, DamagedException {
        try (BoltWriter writer = new BoltWriter(PrivateFiles.open(target))) {
            new RebuiltSnapshot(revision, changes, writer, surviving(base, changes, revision)).copy(base);
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        appendDigest(target);
    }

    /** Makes a snapshot of the database {@code target}. */
    static void appendDigest(Path target) throws IOException {
        MessageDigest digest = Sha256.digest();
        Files.copy(target, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        Files.write(target, digest.digest(), StandardOpenOption.APPEND);
    }

    private static SurvivingEntries surviving(BoltDatabase base, Changes changes, long revision)
            throws IOException, DamagedException {
        SurvivingEntries surviving = new SurvivingEntries(revision);
        base.walk(new BoltDatabase.Visitor() {
            private boolean amongKeys;

            @Override
            public void bucket(Slice name) {
                amongKeys = name.is("key");
            }

            @Override
            public void entry(Slice key, Slice value) throws DamagedException {
                if (amongKeys) {
                    StoredMessage stored = StoredMessage.of(value);
                    surviving.add(
                            stored.bytes(1), StoredKeys.revisionOf(key), StoredKeys.isDeletion(key), stored.number(6));
                }
            }
        });
        changes.forEach(saved -> saved.events()
                .forEach(event -> surviving.add(
                        event.keyValue().key(),
                        saved.revision(),
                        event.type() == WatchEvent.Type.DELETE,
                        event.keyValue().lease())));
        return surviving;
    }

    private void copy(BoltDatabase base) throws IOException, DamagedException {
        Copy copy = new Copy();
        base.walk(copy);
        copy.endBucket();
        writer.finish();
    }

    /** The key of an entry of the bucket {@code key} ({@code mvcc/revision.go} of etcd). */
    static ByteBuffer revisionKey(long main, long sub, boolean deleted) {
        ByteBuffer key = ByteBuffer.allocate(deleted ? 18 : 17)
                .putLong(main)
                .put((byte) '_')
                .putLong(sub);
        return deleted ? key.put((byte) 't') : key;
    }

    static byte[] stored(WatchEvent event) {
        KeyValue key = event.keyValue();
        ProtobufMessage message = new ProtobufMessage().bytes(1, key.key().unsafeArray());
        if (event.type() == WatchEvent.Type.PUT) {
            message.number(2, key.createRevision())
                    .number(3, key.modRevision())
                    .number(4, key.version())
                    .bytes(5, key.value().unsafeArray())
                    .number(6, key.lease());
        }
        return message.toArray();
    }

    /** Copies the buckets. The entries of those that change are collected first, to be written in order. */
    private final class Copy implements BoltDatabase.Visitor {

        private final SortedMap<Bytes, byte[]> collected = new TreeMap<>();
        private BoltWriter.@Nullable BucketWriter bucket;
        private String name = "";

        @Override
        public void bucket(Slice next) {
            endBucket();
            name = next.text();
            bucket = writer.bucket(StoredMessage.bytes(next).unsafeArray());
        }

        @Override
        public void entry(Slice key, Slice value) {
            if (CHANGED_BUCKETS.contains(name)) {
                collected.put(
                        StoredMessage.bytes(key), StoredMessage.bytes(value).unsafeArray());
            } else if (!name.equals("key") || kept.get(number++)) {
                put(
                        StoredMessage.bytes(key).unsafeArray(),
                        StoredMessage.bytes(value).unsafeArray());
            }
        }

        void endBucket() {
            if (bucket == null) {
                return;
            }
            if (name.equals("key")) {
                changes.forEach(this::putChanges);
            } else if (name.equals("lease")) {
                leases.forEach(this::collectLease);
            } else if (name.equals("meta")) {
                byte[] compacted = revisionKey(revision, 0, false).array();
                collected.put(Bytes.of("scheduledCompactRev"), compacted);
                collected.put(Bytes.of("finishedCompactRev"), compacted);
                collected.put(Bytes.of("consistent_index"), new byte[Long.BYTES]); // no raft log fits this data
            }
            collected.forEach((key, value) -> put(key.unsafeArray(), value));
            collected.clear();
            try {
                bucket.end();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void putChanges(SavedRevision saved) {
            for (int sub = 0; sub < saved.events().size(); sub++) {
                WatchEvent event = saved.events().get(sub);
                if (kept.get(number++)) {
                    put(
                            revisionKey(saved.revision(), sub, event.type() == WatchEvent.Type.DELETE)
                                    .array(),
                            stored(event));
                }
            }
        }

        /** etcd would never delete a key whose lease it does not have. */
        private void collectLease(long id) {
            Bytes key = Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
            Optional<Long> ttl = changes.ttl(id);
            if (ttl.isPresent() || !collected.containsKey(key)) {
                collected.put(
                        key,
                        new ProtobufMessage()
                                .number(1, id)
                                .number(2, ttl.orElse(UNKNOWN_TTL))
                                .toArray());
            }
        }

        private void put(byte[] key, byte[] value) {
            try {
                Objects.requireNonNull(bucket).put(key, value);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Writes the snapshot of a store that has never been written to. */
    public static void writeEmpty(Path target) throws IOException {
        try (BoltWriter writer = new BoltWriter(PrivateFiles.open(target))) {
            for (String name : BucketDirectory.NAMES) {
                writer.bucket(Bytes.of(name).unsafeArray()).end();
            }
            writer.finish();
        }
        appendDigest(target);
    }
}
