package dev.quorate.format.datadir;

import dev.quorate.format.bolt.DamagedException;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.List;

/** Read access to the files of a data directory, wherever it is. */
public interface DirectoryFiles {

    /** The names in a directory, sorted; empty if it does not exist. */
    List<String> names(Path directory) throws IOException, InterruptedException;

    /** Opens a file, which must exist, for reading. */
    SeekableByteChannel open(Path file) throws IOException, InterruptedException;

    /** Reads all of {@code file} if that is cheap. A block that no page uses can still make a copy of the file fail. */
    default void requireReadable(Path file) throws IOException, DamagedException {}
}
