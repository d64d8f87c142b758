package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.Slice;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredClusterReader;
import dev.quorate.format.store.StoredRevisions;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;

/** Reads what a database says about its member, without its keys: only a few pages whatever its size. */
final class DatabaseReader {

    private static final String KEYS = "key";

    private DatabaseReader() {}

    static MemberDatabase read(SeekableByteChannel file) throws IOException, DamagedException {
        try (BoltDatabase database = BoltDatabase.open(file)) {
            return read(database);
        }
    }

    static MemberDatabase read(BoltDatabase database) throws IOException, DamagedException {
        return read(database, new StoredClusterReader());
    }

    static MemberDatabase read(BoltDatabase database, StoredClusterReader cluster)
            throws IOException, DamagedException {
        var newest = new Newest();
        var revisions = new StoredRevisions();
        database.skim(KEYS, BoltDatabase.Visitor.all(cluster, newest, revisions));
        return new MemberDatabase(
                Math.max(newest.revision, revisions.compacted()),
                newest.storageVersion,
                database.size(),
                cluster.cluster());
    }

    /** Empty if {@code database} is to be checked. A large file whose keys fill one page may have lost its tree, and is quickly read. */
    static Optional<Integrity> tooLarge(BoltDatabase database, long largest) throws IOException, DamagedException {
        return database.size() <= largest || database.fitsOnOnePage(KEYS)
                ? Optional.empty()
                : Optional.of(new Integrity.NotChecked("is larger than %d MiB".formatted(largest >> 20)));
    }

    /** Keeps the revision of the last key and the storage version. */
    private static final class Newest implements BoltDatabase.Visitor {
        private String bucket = "";
        private long revision;
        private Optional<EtcdVersion> storageVersion = Optional.empty();

        @Override
        public void bucket(Slice name) {
            bucket = name.text();
        }

        @Override
        public void entry(Slice key, Slice value) throws DamagedException {
            if (bucket.equals(KEYS)) {
                if (key.length() < Long.BYTES) {
                    throw new DamagedException("has a key without a revision");
                }
                revision = key.number();
            } else if (bucket.equals("meta") && key.is("storageVersion")) {
                storageVersion = EtcdVersion.parse(value.text());
            }
        }
    }
}
