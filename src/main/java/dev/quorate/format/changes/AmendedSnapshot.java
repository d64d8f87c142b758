package dev.quorate.format.changes;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.WatchEvent;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.BoltWriter;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a database with a few changes. Unlike a {@link RebuiltSnapshot}, it keeps the history. */
public final class AmendedSnapshot implements BoltDatabase.Visitor {

    private final BoltWriter writer;
    private final Set<Bytes> omitted;
    private final List<WatchEvent> changes;
    private BoltWriter.@Nullable BucketWriter bucket;
    private boolean amongKeys;

    private AmendedSnapshot(BoltWriter writer, Set<Bytes> omitted, List<WatchEvent> changes) {
        this.writer = writer;
        this.omitted = omitted;
        this.changes = changes;
    }

    /**
     * Writes a snapshot with all entries of {@code base} and one more transaction.
     *
     * @param changes all with the revision that follows that of {@code base}, and only with its leases
     * @param target must not exist; it is incomplete if this fails
     */
    public static void write(BoltDatabase base, List<WatchEvent> changes, Path target)
            throws IOException, DamagedException {
        copy(base, Set.of(), changes, target);
        RebuiltSnapshot.appendDigest(target);
    }

    /** Writes {@code base} without any entry of the {@code omitted} keys, and without the digest that ends a snapshot. */
    public static void writeWithout(BoltDatabase base, Set<Bytes> omitted, Path target)
            throws IOException, DamagedException {
        copy(base, omitted, List.of(), target);
    }

    private static void copy(BoltDatabase base, Set<Bytes> omitted, List<WatchEvent> changes, Path target)
            throws IOException, DamagedException {
        try (BoltWriter writer = new BoltWriter(PrivateFiles.open(target))) {
            var copy = new AmendedSnapshot(writer, omitted, changes);
            base.walk(copy);
            copy.endBucket();
            writer.finish();
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @Override
    public void bucket(Slice name) {
        try {
            endBucket();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        amongKeys = name.is("key");
        bucket = writer.bucket(StoredMessage.bytes(name).unsafeArray());
    }

    @Override
    public void entry(Slice key, Slice value) throws DamagedException {
        if (amongKeys
                && !omitted.isEmpty()
                && omitted.contains(StoredMessage.of(value).bytes(1))) {
            return;
        }
        try {
            Objects.requireNonNull(bucket)
                    .put(
                            StoredMessage.bytes(key).unsafeArray(),
                            StoredMessage.bytes(value).unsafeArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void endBucket() throws IOException {
        if (bucket == null) {
            return;
        }
        for (int sub = 0; amongKeys && sub < changes.size(); sub++) {
            WatchEvent change = changes.get(sub);
            boolean deleted = change.type() == WatchEvent.Type.DELETE;
            bucket.put(
                    RebuiltSnapshot.revisionKey(change.keyValue().modRevision(), sub, deleted)
                            .array(),
                    RebuiltSnapshot.stored(change));
        }
        bucket.end();
    }
}
