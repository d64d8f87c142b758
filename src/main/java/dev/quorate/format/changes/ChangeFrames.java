package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.WatchEvent;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Encodes and decodes the frames of a change file. */
public final class ChangeFrames {

    static final byte[] MAGIC = "QUORATE-CHANGES\n".getBytes(StandardCharsets.US_ASCII);
    static final int VERSION = 1;
    static final byte HEADER = 'H';
    static final byte BATCH = 'B';
    static final byte END = 'E';

    private static final int BUFFER_BYTES = 1 << 16;

    private ChangeFrames() {}

    @FunctionalInterface
    private interface Body {
        void write(DataOutputStream out) throws IOException;
    }

    /** The first bytes of a file. */
    public static byte[] beginning(ChangeHeader header) {
        byte[] frame = frame(HEADER, out -> {
            out.writeInt(VERSION);
            out.writeLong(header.clusterId());
            for (String text :
                    List.of(header.name(), header.cluster(), header.agent(), header.snapshot(), header.gap())) {
                write(out, text.getBytes(StandardCharsets.UTF_8));
            }
        });
        return ByteBuffer.allocate(MAGIC.length + frame.length)
                .put(MAGIC)
                .put(frame)
                .array();
    }

    /** Reads a header after its version. */
    static ChangeHeader header(DataInputStream in) throws IOException {
        long clusterId = in.readLong();
        return new ChangeHeader(text(in), text(in), clusterId, text(in), text(in), text(in));
    }

    public static byte[] batch(ChangeBatch batch) {
        return frame(BATCH, out -> {
            out.writeLong(batch.position().revision());
            out.writeLong(batch.position().complete().toEpochMilli());
            out.writeLong(batch.position().fingerprint());
            out.writeLong(batch.position().access());
            try (Deflater deflater = new Deflater(Deflater.BEST_SPEED)) {
                var compressed = new DeflaterOutputStream(out, deflater, BUFFER_BYTES);
                try (var content = new DataOutputStream(new BufferedOutputStream(compressed, BUFFER_BYTES))) {
                    write(content, batch);
                }
            }
        });
    }

    static BackupPosition position(DataInputStream in) throws IOException {
        return new BackupPosition(in.readLong(), time(in), in.readLong(), in.readLong());
    }

    /** Reads a batch after its {@code position}. */
    static ChangeBatch batch(BackupPosition position, InputStream compressed) throws IOException {
        try (var in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(compressed)))) {
            List<SavedRevision> revisions = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                revisions.add(revision(in));
            }
            Map<Long, Long> leases = new HashMap<>();
            for (int left = in.readInt(); left > 0; left--) {
                leases.put(in.readLong(), in.readLong());
            }
            return new ChangeBatch(position, revisions, leases);
        }
    }

    /** @param next name of the file that continues this one; empty if the follower was stopped */
    public static byte[] end(String next) {
        return frame(END, out -> write(out, next.getBytes(StandardCharsets.UTF_8)));
    }

    private static void write(DataOutputStream out, ChangeBatch batch) throws IOException {
        out.writeInt(batch.revisions().size());
        for (SavedRevision revision : batch.revisions()) {
            out.writeLong(revision.revision());
            out.writeLong(revision.notBefore().toEpochMilli());
            out.writeLong(revision.seen().toEpochMilli());
            out.writeInt(revision.events().size());
            for (WatchEvent event : revision.events()) {
                KeyValue key = event.keyValue();
                out.writeBoolean(event.type() == WatchEvent.Type.DELETE);
                write(out, key.key().unsafeArray());
                write(out, key.value().unsafeArray());
                out.writeLong(key.createRevision());
                out.writeLong(key.version());
                out.writeLong(key.lease());
            }
        }
        out.writeInt(batch.leases().size());
        for (Map.Entry<Long, Long> lease : batch.leases().entrySet()) {
            out.writeLong(lease.getKey());
            out.writeLong(lease.getValue());
        }
    }

    private static SavedRevision revision(DataInputStream in) throws IOException {
        long revision = in.readLong();
        Instant notBefore = time(in);
        Instant seen = time(in);
        List<WatchEvent> events = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            WatchEvent.Type type = in.readBoolean() ? WatchEvent.Type.DELETE : WatchEvent.Type.PUT;
            KeyValue key = new KeyValue(
                    Bytes.wrap(bytes(in)),
                    Bytes.wrap(bytes(in)),
                    in.readLong(),
                    revision,
                    in.readLong(),
                    in.readLong());
            events.add(new WatchEvent(type, key, Optional.empty()));
        }
        return new SavedRevision(revision, notBefore, seen, events);
    }

    /** The length has a checksum of its own: a damaged length would otherwise look like a frame that was cut off. */
    private static byte[] frame(byte kind, Body body) {
        var bytes = new ByteArrayOutputStream();
        bytes.write(kind);
        try {
            body.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        byte[] content = bytes.toByteArray();
        return ByteBuffer.allocate(content.length + 3 * Integer.BYTES)
                .putInt(content.length)
                .putInt(checksum(content.length))
                .put(content)
                .putInt(checksum(content))
                .array();
    }

    static int checksum(int length) {
        return checksum(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
    }

    static int checksum(byte[] bytes) {
        CRC32C sum = new CRC32C();
        sum.update(bytes);
        return (int) sum.getValue();
    }

    private static void write(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static byte[] bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(Math.max(0, length));
        if (bytes.length != length) {
            throw new EOFException();
        }
        return bytes;
    }

    static String text(DataInputStream in) throws IOException {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    private static Instant time(DataInputStream in) throws IOException {
        return Instant.ofEpochMilli(in.readLong());
    }
}
