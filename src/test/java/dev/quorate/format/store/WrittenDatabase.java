package dev.quorate.format.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.kernel.output.ProtobufMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Stores changes as etcd does, so that a test can then remove or replace some of them. */
public final class WrittenDatabase {

    private final SortedMap<String, SortedMap<Bytes, byte[]>> buckets = new TreeMap<>();
    private final Map<String, State> states = new HashMap<>();
    private long revision = 1;

    private record State(long created, long modified, long version) {}

    public WrittenDatabase() {
        bucket("key");
    }

    /** Makes one revision of {@code changes}, each {@code KEY=VALUE}, {@code KEY=VALUE=LEASE} or {@code -KEY}. */
    public WrittenDatabase change(String... changes) {
        revision++;
        for (int sub = 0; sub < changes.length; sub++) {
            String[] parts = changes[sub].replaceFirst("^-", "").split("=");
            var entry = new ProtobufMessage().text(1, parts[0]);
            State old = states.remove(parts[0]);
            if (parts.length > 1) {
                var state = old == null
                        ? new State(revision, revision, 1)
                        : new State(old.created(), revision, old.version() + 1);
                states.put(parts[0], state);
                entry.number(2, state.created())
                        .number(3, revision)
                        .number(4, state.version())
                        .text(5, parts[1])
                        .number(6, parts.length > 2 ? Long.parseLong(parts[2]) : 0);
            }
            bucket("key").put(key(revision, sub, parts.length == 1), entry.toArray());
        }
        return this;
    }

    /** 0 if {@code key} does not exist. */
    public long modRevision(String key) {
        return states.getOrDefault(key, new State(0, 0, 0)).modified();
    }

    /** As {@code snapshot restore --bump-revision}. */
    public WrittenDatabase raise(long raised) {
        revision = raised;
        bucket("key").put(key(raised, 0, false), new byte[0]);
        return compaction("scheduledCompactRev", raised);
    }

    /** Only records it. */
    public WrittenDatabase compaction(String name, long compacted) {
        return set("meta", name, key(compacted, 0, false).unsafeArray());
    }

    public WrittenDatabase applied(long term, long index) {
        return number("meta", "term", term).number("meta", "consistent_index", index);
    }

    public WrittenDatabase number(String bucket, String name, long number) {
        return set(bucket, name, ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    }

    public WrittenDatabase set(String bucket, String name, byte[] value) {
        bucket(bucket).put(Bytes.of(name), value);
        return this;
    }

    /** Removes the revisions from {@code first} to {@code last}. */
    public WrittenDatabase without(long first, long last) {
        bucket("key").subMap(key(first, 0, false), key(last + 1, 0, false)).clear();
        return this;
    }

    public WrittenDatabase withoutPut(long changed, long sub) {
        bucket("key").remove(key(changed, sub, false));
        return this;
    }

    public WrittenDatabase withPut(long changed, String key, long created, long modified, long version) {
        var entry = new ProtobufMessage()
                .text(1, key)
                .number(2, created)
                .number(3, modified)
                .number(4, version);
        bucket("key").put(key(changed, 0, false), entry.toArray());
        return this;
    }

    public WrittenDatabase lease(long id) {
        bucket("lease")
                .put(
                        Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array()),
                        new ProtobufMessage().number(1, id).number(2, 60).toArray());
        return this;
    }

    /** The hash of its password is {@code hash}. */
    public WrittenDatabase user(String name, String... roles) {
        var user = new ProtobufMessage().text(1, name).text(2, "hash");
        List.of(roles).forEach(role -> user.text(3, role));
        return set("authUsers", name, user.toArray());
    }

    /** It may read the key {@code k}. */
    public WrittenDatabase role(String name) {
        return set(
                "authRoles",
                name,
                new ProtobufMessage()
                        .text(1, name)
                        .message(2, new ProtobufMessage().text(2, "k"))
                        .toArray());
    }

    public WrittenDatabase authenticating() {
        return set("auth", "authEnabled", new byte[] {1}).user("root", "root");
    }

    public WrittenDatabase withBuckets(List<String> names) {
        names.forEach(this::bucket);
        return this;
    }

    public Path write(Path file) throws IOException {
        Files.deleteIfExists(file);
        try (var writer = new BoltWriter(PrivateFiles.open(file))) {
            for (var bucket : buckets.entrySet()) {
                BoltWriter.BucketWriter entries = writer.bucket(bucket.getKey().getBytes(UTF_8));
                for (var entry : bucket.getValue().entrySet()) {
                    entries.put(entry.getKey().unsafeArray(), entry.getValue());
                }
                entries.end();
            }
            writer.finish();
        }
        return file;
    }

    private SortedMap<Bytes, byte[]> bucket(String name) {
        return buckets.computeIfAbsent(name, _ -> new TreeMap<>());
    }

    private static Bytes key(long main, long sub, boolean deletion) {
        ByteBuffer key = ByteBuffer.allocate(deletion ? 18 : 17)
                .putLong(main)
                .put((byte) '_')
                .putLong(sub);
        return Bytes.wrap((deletion ? key.put((byte) 't') : key).array());
    }
}
