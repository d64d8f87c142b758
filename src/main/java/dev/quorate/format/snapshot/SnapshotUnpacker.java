package dev.quorate.format.snapshot;

import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Extracts the one snapshot of a compressed file or an archive. The snapshot is recognized by its content. Names in an archive
 * are never used as paths, and nothing else is written.
 */
public final class SnapshotUnpacker {
    /** Twice the largest database that etcd recommends. */
    public static final long LIMIT = 16_000_000_000L;

    private static final int BOLT_MAGIC = 0xED0CDAED;
    private static final int BOLT_MAGIC_OFFSET = 16;

    private final PackedFile packed;
    private final Path target;
    private boolean found;

    private SnapshotUnpacker(PackedFile packed, Path target) {
        this.packed = packed;
        this.target = target;
    }

    /**
     * @param target must not exist; it is incomplete if this fails
     * @param limit the most bytes to unpack, including those of other files in an archive
     * @return the snapshot, which messages call by the name of {@code packed}
     * @throws OperatorException if the file is damaged, too large, or does not contain exactly one snapshot
     */
    public static SnapshotFile unpack(SnapshotFile packed, Packing format, Path target, long limit) {
        var unpacker = new SnapshotUnpacker(new PackedFile(packed, format, limit), target);
        unpacker.packed.read(unpacker::take);
        if (!unpacker.found) {
            throw unpacker.packed.refusal("does not contain an etcd snapshot");
        }
        return new SnapshotFile(target, packed.shown());
    }

    private boolean take(PackedFile.Entry entry) throws IOException {
        var content = new PushbackInputStream(entry.content(), BOLT_MAGIC_OFFSET + Integer.BYTES);
        byte[] head = content.readNBytes(BOLT_MAGIC_OFFSET + Integer.BYTES);
        boolean database = head.length == BOLT_MAGIC_OFFSET + Integer.BYTES
                && ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt(BOLT_MAGIC_OFFSET) == BOLT_MAGIC;
        if (database && found) {
            throw packed.refusal("contains more than one snapshot");
        }
        if (database) {
            found = true;
            content.unread(head);
            packed.extract(content, target);
        }
        return true;
    }
}
