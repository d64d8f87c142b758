package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.StoredChange;
import dev.quorate.format.store.StoredKeys;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The keys of a data directory, in a form that is small enough to compare them all with a cluster.
 *
 * @param versions of the keys that exist at the revision of its database, by the fingerprints of their names
 * @param laterRequests how many requests of clients are only in its log
 */
public record HeldKeys(Map<Long, Version> versions, long laterRequests) {

    /** @param value its length and checksum */
    public record Version(long created, long modified, long value, boolean leased) {
        public static Version of(KeyValue key) {
            return new Version(
                    key.createRevision(), key.modRevision(), slice(key.value()).lengthAndChecksum(), key.lease() != 0);
        }
    }

    public static long nameOf(KeyValue key) {
        return slice(key.key()).fingerprint();
    }

    private static Slice slice(Bytes bytes) {
        byte[] content = bytes.toArray();
        return new Slice(content, 0, content.length);
    }

    static HeldKeys read(DirectoryFiles files, Path databaseFile, Path logDirectory, long applied)
            throws IOException, InterruptedException, DamagedException {
        var keys = new Collector();
        try (SeekableByteChannel channel = files.open(databaseFile);
                BoltDatabase database = BoltDatabase.open(channel)) {
            database.walk(keys);
        }
        var later = new AtomicLong();
        LogReader.readAll(files, logDirectory, record -> {
            if (record.kind() == LogFile.ENTRY
                    && LogContents.positionOf(record.content()).index() > applied
                    && LoggedRequest.of(record.content())
                            .filter(LoggedRequest::isFromClient)
                            .isPresent()) {
                later.incrementAndGet();
            }
        });
        return new HeldKeys(keys.versions, later.get());
    }

    private static final class Collector implements BoltDatabase.Visitor {
        private final Map<Long, Version> versions = new HashMap<>();
        private boolean amongKeys;

        @Override
        public void bucket(Slice name) {
            amongKeys = name.is("key");
        }

        @Override
        public void entry(Slice key, Slice value) throws DamagedException {
            if (!amongKeys || StoredKeys.isRevisionMarker(value)) {
                return;
            }
            StoredChange change = StoredChange.of(key, value);
            if (change.deletion()) {
                versions.remove(change.key().fingerprint());
                return;
            }
            versions.put(
                    change.key().fingerprint(),
                    new Version(
                            change.createRevision(),
                            change.modRevision(),
                            change.value().lengthAndChecksum(),
                            change.lease() != 0));
        }
    }
}
