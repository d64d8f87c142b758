package dev.quorate.backup.snapshot;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A directory with snapshots and their manifests: on this machine, on a host, or in storage that rclone reaches. */
public interface SnapshotStorage {

    /**
     * The result of {@link #fetchAll}.
     *
     * @param directory on this machine, which has the files
     * @param damaged the names of those that could not be decrypted or unpacked, each with a text to follow the name
     */
    record Fetched(Path directory, Map<String, String> damaged) {}

    /** The file called {@code name}, as an operator types it. */
    String location(String name);

    /**
     * The snapshots in any order.
     *
     * @throws OperatorException if the directory cannot be read
     */
    List<StoredSnapshot> snapshots() throws InterruptedException;

    /** Whether the directory exists. In a bucket, it does if it has a file. */
    boolean exists() throws InterruptedException;

    /** The SHA-256 of a whole file in hexadecimal; empty if the file does not exist. */
    Optional<String> sha256(String name) throws InterruptedException;

    /** Returns a file on this machine with the content of {@code name}: the file itself, or a copy in {@code directory}. */
    Path fetch(String name, Path directory) throws InterruptedException;

    /** Copies {@code file} here, and creates the directory if it is missing. */
    void store(Path file, String name) throws InterruptedException;

    /** Creates an empty file in this directory, which must exist. */
    void storeEmpty(String name) throws InterruptedException;

    void delete(String name) throws InterruptedException;

    /**
     * The names of all files, whether they are snapshots or not.
     *
     * @throws OperatorException if the directory cannot be read
     */
    Set<String> names() throws InterruptedException;

    /**
     * Like {@link #fetch}, for many files whose names have only letters, digits, dots and dashes. Those that do not exist are
     * left out, and so are those that the storage itself finds damaged.
     */
    Fetched fetchAll(List<String> names, Path directory) throws InterruptedException;

    /**
     * Distinguishes a directory without backups from one whose names cannot be decrypted.
     *
     * @throws OperatorException if the storage is encrypted with another password
     */
    default void requireDecryptable() throws InterruptedException {}

    default void delete(List<String> names) throws InterruptedException {
        for (String name : names) {
            delete(name);
        }
    }

    default List<StoredSnapshot> newestFirst() throws InterruptedException {
        return snapshots().stream().sorted(StoredSnapshot.NEWEST_FIRST).toList();
    }

    /** Deletes each manifest after its snapshot: without a manifest, a snapshot that is left behind would never be pruned. */
    default void deleteAll(List<StoredSnapshot> snapshots) throws InterruptedException {
        for (StoredSnapshot snapshot : snapshots) {
            delete(snapshot.name());
            delete(snapshot.manifestName());
        }
    }
}
