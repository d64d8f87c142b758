package dev.quorate.change.snapshot;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A directory with snapshots and their manifests: on this machine, on a host, or in storage that rclone reaches. */
public interface SnapshotStorage {

    /** The file called {@code name}, as an operator types it. */
    String location(String name);

    /**
     * The snapshots in any order.
     *
     * @throws OperatorException if the directory cannot be read
     */
    List<KeptSnapshot> snapshots() throws InterruptedException;

    /** The SHA-256 of a whole file in hexadecimal; empty if the file does not exist. */
    Optional<String> sha256(String name) throws InterruptedException;

    /** Returns a file on this machine with the content of {@code name}: the file itself, or a copy in {@code directory}. */
    Path fetch(String name, Path directory) throws InterruptedException;

    /** Copies {@code file} here, and creates the directory if it is missing. */
    void store(Path file, String name) throws InterruptedException;

    void delete(String name) throws InterruptedException;

    default List<KeptSnapshot> newestFirst() throws InterruptedException {
        return snapshots().stream().sorted(KeptSnapshot.NEWEST_FIRST).toList();
    }

    /** Deletes each manifest after its snapshot: without a manifest, a snapshot that is left behind would never be pruned. */
    default void deleteAll(List<KeptSnapshot> snapshots) throws InterruptedException {
        for (KeptSnapshot snapshot : snapshots) {
            delete(snapshot.name());
            delete(snapshot.manifestName());
        }
    }
}
