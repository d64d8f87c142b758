package dev.quorate.format.bolt;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A bbolt database file, open for reading. */
public final class BoltDatabase implements AutoCloseable {

    private final BoltFile file;

    private BoltDatabase(BoltFile file) {
        this.file = file;
    }

    /**
     * Receives the contents of a database: the buckets in order of their names, and the entries of each in order of their
     * keys.
     */
    public interface Visitor {

        /** Called before the entries of bucket {@code name}. */
        void bucket(Slice name);

        /** @throws DamagedException if the entry is invalid */
        void entry(Slice key, Slice value) throws DamagedException;

        /** A visitor that passes everything on to each of {@code visitors}, in their order. */
        static Visitor all(Visitor... visitors) {
            return new Visitor() {
                @Override
                public void bucket(Slice name) {
                    for (Visitor each : visitors) {
                        each.bucket(name);
                    }
                }

                @Override
                public void entry(Slice key, Slice value) throws DamagedException {
                    for (Visitor each : visitors) {
                        each.entry(key, value);
                    }
                }
            };
        }
    }

    /**
     * Opens {@code file} and reads only its meta pages.
     *
     * @throws DamagedException if neither meta page is valid, or the file is truncated
     */
    public static BoltDatabase open(Path file) throws IOException, DamagedException {
        return open(Files.newByteChannel(file));
    }

    /** As {@link #open(Path)}. Closes {@code file} with the database, or if this fails. */
    public static BoltDatabase open(SeekableByteChannel file) throws IOException, DamagedException {
        return new BoltDatabase(BoltFile.open(file));
    }

    /** The valid meta pages of {@code file}, the newer first. Does not close it. */
    public static List<Meta> metas(SeekableByteChannel file) throws IOException, DamagedException {
        return BoltFile.metas(file);
    }

    /**
     * The tree of {@code meta}, which need not be one of the file's. The file may be truncated, and is not closed with the database.
     */
    public static BoltDatabase at(SeekableByteChannel file, Meta meta) throws IOException, DamagedException {
        return new BoltDatabase(BoltFile.at(file, meta));
    }

    /** The tree of the commit before this one, if a meta page still has it. A later commit may have overwritten its pages. */
    public Optional<BoltDatabase> previous() throws IOException, DamagedException {
        for (Meta other : metas(file.channel())) {
            if (other.transaction() == meta().transaction() - 1 && other.root() != meta().root()) {
                return Optional.of(at(file.channel(), other.withRoot(other.root())));
            }
        }
        return Optional.empty();
    }

    public Meta meta() {
        return file.meta();
    }

    /**
     * Reads page {@code id} with its overflow pages.
     *
     * @throws DamagedException if it has another ID, or does not lie within the file
     */
    public Page page(long id) throws IOException, DamagedException {
        return file.page(id);
    }

    /** Size of the database in bytes. The file can be longer: a snapshot has a SHA-256 after the database. */
    public long size() {
        return file.meta().size();
    }

    public int pageSize() {
        return file.meta().pageSize();
    }

    public long pages() {
        return file.meta().pages();
    }

    /**
     * Walks the whole database and checks what bbolt's {@code Tx.Check} checks: each page has a valid type and the right ID
     * and is used once, entries lie within their page, keys are in ascending order and not below the separator that leads to
     * them, and each page is either used or free.
     */
    public void walk(Visitor visitor) throws IOException, DamagedException {
        new Walk(file, visitor).run();
    }

    /** The offset in the file of {@code slice}, which is part of an entry. */
    public long position(Slice slice) {
        return file.position(slice);
    }

    /** Reads bytes at an offset that {@link #position} returned, also after the walk. */
    public byte[] read(long position, int length) throws IOException, DamagedException {
        return file.read(position, length);
    }

    /**
     * Walks the database, but visits only the last entry of its largest bucket. Does not check the free pages.
     *
     * @param large the name of that bucket
     */
    public void skim(String large, Visitor visitor) throws IOException, DamagedException {
        skim(large, 1, visitor);
    }

    /** Like {@link #skim(String, Visitor)}, with the last {@code count} entries. */
    public void skim(String large, int count, Visitor visitor) throws IOException, DamagedException {
        new Walk(file, visitor).skim(large, count);
    }

    /** Whether the tree of {@code bucket} has no branch. */
    public boolean fitsOnOnePage(String bucket) throws IOException, DamagedException {
        return new Walk(file, Visitor.all()).fitsOnOnePage(bucket);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
