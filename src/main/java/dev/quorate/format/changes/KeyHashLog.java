package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.files.Sha256;
import dev.quorate.format.snapshot.SnapshotFaults;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Computes the {@link KeyDigest} of the keys that exist after a sequence of changes. Each change is appended to a file as two
 * hashes. The file is then read once for each share of the keys, so memory use does not depend on their number.
 */
public final class KeyHashLog implements AutoCloseable {
    private static final int CHANGES_PER_PASS = 200_000;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final long DELETED = 0;

    private final Path file;
    private final DataOutputStream out;
    private long changes;

    @FunctionalInterface
    private interface EntryVisitor {
        void visit(long name, long state);
    }

    /** @param file is replaced if it exists */
    public KeyHashLog(Path file) {
        this.file = file;
        try {
            Files.deleteIfExists(file);
            this.out = new DataOutputStream(
                    new BufferedOutputStream(Channels.newOutputStream(PrivateFiles.open(file)), BUFFER_BYTES));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    public void add(WatchEvent event) {
        try {
            out.write(Sha256.digest().digest(event.keyValue().key().unsafeArray()), 0, Long.BYTES);
            out.writeLong(event.type() == WatchEvent.Type.DELETE ? DELETED : KeyDigest.hash(event.keyValue()));
            changes++;
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(file, e);
        }
    }

    public KeyDigest digest() {
        KeyDigest digest = KeyDigest.EMPTY;
        long passes = 1 + changes / CHANGES_PER_PASS;
        for (long pass = 0; pass < passes; pass++) {
            for (long state : existingKeys(pass, passes)) {
                digest = digest.plus(state);
            }
        }
        return digest;
    }

    private Collection<Long> existingKeys(long pass, long passes) {
        Map<Long, Long> existing = new HashMap<>();
        read((name, state) -> {
            if (Math.floorMod(name, passes) != pass) {
                return;
            }
            if (state == DELETED) {
                existing.remove(name);
            } else {
                existing.put(name, state);
            }
        });
        return existing.values();
    }

    /** Whether any of the changes stored a key with one of these {@link KeyDigest#hash hashes}. */
    public boolean containsAny(Set<Long> hashes) {
        AtomicBoolean found = new AtomicBoolean();
        read((_, state) -> found.compareAndSet(false, hashes.contains(state)));
        return found.get();
    }

    private void read(EntryVisitor visitor) {
        SnapshotFaults.reading(file, () -> {
            out.flush();
            try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
                for (long index = 0; index < changes; index++) {
                    visitor.visit(in.readLong(), in.readLong());
                }
            }
            return changes;
        });
    }

    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException _) {
            // Nothing reads the file after this, so unwritten bytes do not matter.
        }
    }
}
