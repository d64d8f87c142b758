package dev.quorate.adapter.remote;

import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files of a host. Paths are absolute. Failures name host and path.
 */
public interface HostFiles {

    /** The metadata of {@code path}, without following links; empty if nothing exists there. */
    Optional<FileFacts> stat(Path path) throws InterruptedException;

    /** Whether anything is at {@code path}, even a link that leads nowhere. */
    default boolean exists(Path path) throws InterruptedException {
        return stat(path).isPresent();
    }

    /** The metadata of each of {@code paths}, without following links; missing ones are left out. One command over SSH. */
    default Map<Path, FileFacts> stats(Collection<Path> paths) throws InterruptedException {
        Map<Path, FileFacts> found = new LinkedHashMap<>();
        for (Path path : paths) {
            stat(path).ifPresent(facts -> found.put(path, facts));
        }
        return found;
    }

    /** As {@link #stats}, with the SHA-256 of each regular file. One command over SSH. */
    default Map<Path, SummedFile> summed(Collection<Path> paths) throws InterruptedException {
        Map<Path, SummedFile> found = new LinkedHashMap<>();
        for (Map.Entry<Path, FileFacts> file : stats(paths).entrySet()) {
            Optional<String> sum = file.getValue().isFile() ? Optional.of(sha256(file.getKey())) : Optional.empty();
            found.put(file.getKey(), new SummedFile(file.getValue(), sum));
        }
        return found;
    }

    /** The content of a file, which must exist. Not for large files. */
    byte[] read(Path path) throws InterruptedException;

    /**
     * The results of {@link #stat} and {@link #read}; empty if nothing exists there. One command over SSH. Not for large
     * files.
     */
    default Optional<PresentFile> present(Path path) throws InterruptedException {
        Optional<FileFacts> facts = stat(path);
        return facts.isPresent() ? Optional.of(new PresentFile(facts.get(), read(path))) : Optional.empty();
    }

    /** The content of a {@link #present} file as text. */
    default Optional<String> presentText(Path path) throws InterruptedException {
        return present(path).map(PresentFile::text);
    }

    /** The SHA-256 of a file, which must exist, in lower-case hexadecimal. */
    String sha256(Path path) throws InterruptedException;

    /** The names in a directory, sorted; empty if the directory does not exist. Fails if that cannot be determined. */
    List<String> list(Path directory) throws InterruptedException;

    /**
     * Writes a file atomically: writes a temporary file next to it, sets its mode and owner, syncs it and renames it. A
     * reader sees the old file or the new one, and nobody without permission can ever read a secret.
     */
    void write(Path path, byte[] content, FileAccess access) throws InterruptedException;

    /** Makes the directory of {@code path} and writes the file, both for their owner only. One command over SSH. */
    default void writePrivate(Path path, byte[] content) throws InterruptedException {
        makeDirectory(path.resolveSibling(""), FileAccess.PRIVATE_DIRECTORY);
        write(path, content, FileAccess.PRIVATE);
    }

    /** Writes each file as {@link #write} does, in order; the first failure ends it. One command over SSH. */
    default void writeAll(List<NewFile> files) throws InterruptedException {
        for (NewFile file : files) {
            write(file.path(), file.content(), file.access());
        }
    }

    /**
     * Copies a file of any size from the operator's machine, as {@link #write} does. Over SSH, its SHA-256 is checked on
     * arrival.
     */
    void upload(Path local, Path path, FileAccess access) throws InterruptedException;

    /**
     * Copies a file that contains its own checksum and is deleted after use, such as a snapshot to restore. Only its owner can
     * read it. Unlike {@link #upload}, this need not be atomic, checked or synced; {@code path} must not exist.
     */
    default void uploadTemporary(Path local, Path path) throws InterruptedException {
        upload(local, path, FileAccess.PRIVATE);
    }

    /**
     * Installs a program from the operator's machine that nobody writes to: as a hard link if the file system allows it, else
     * as a copy.
     */
    default void link(Path local, Path path) throws InterruptedException {
        upload(local, path, FileAccess.PROGRAM);
    }

    /** Makes a directory with this access, and its parents if they are missing; existing parents stay as they are. */
    void makeDirectory(Path path, FileAccess access) throws InterruptedException;

    /** Makes each directory as {@link #makeDirectory} does, in order; the first failure ends it. One command over SSH. */
    default void makeDirectories(Map<Path, FileAccess> directories) throws InterruptedException {
        for (Map.Entry<Path, FileAccess> directory : directories.entrySet()) {
            makeDirectory(directory.getKey(), directory.getValue());
        }
    }

    /** Changes the mode and owner of an existing file or directory. */
    void setAccess(Path path, FileAccess access) throws InterruptedException;

    /** Renames within a file system; {@code to} must not exist. */
    void rename(Path from, Path to) throws InterruptedException;

    /** Deletes a file, or a directory with its content; does nothing if {@code path} does not exist. */
    void delete(Path path) throws InterruptedException;
}
