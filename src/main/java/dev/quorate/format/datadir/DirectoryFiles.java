package dev.quorate.format.datadir;

import dev.quorate.base.concurrent.Pending;
import dev.quorate.format.bolt.DamagedException;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Read access to the files of a data directory, wherever it is. */
public interface DirectoryFiles {

    /** The names in a directory, sorted; empty if it does not exist. */
    List<String> names(Path directory) throws IOException, InterruptedException;

    /** Opens a file, which must exist, for reading. */
    SeekableByteChannel open(Path file) throws IOException, InterruptedException;

    /** Announces that the first {@code length} bytes of an open file will all be read, in any order. */
    default void readAhead(Path file, long length) {}

    /** A query that begins now if the files are far away. */
    default <T> Pending<T> ask(Pending.Work<T> query) {
        return Pending.of(false, query);
    }

    /**
     * The result of {@code query}, which a host may remember.
     *
     * @param directories those that it begins by listing
     */
    default <T> T once(Object key, List<Path> directories, Pending.Work<T> query) throws InterruptedException {
        return query.run();
    }

    /** The database and the log file {@code log} as they were last read; empty if that was not kept. */
    default Optional<DirectoryFiles> asLastRead(Path log) {
        return Optional.empty();
    }

    /** Reads all of {@code file} if that is cheap. A block that no page uses can still make a copy of the file fail. */
    default void requireReadable(Path file) throws IOException, DamagedException {}
}
