package dev.quorate.backup.agent;

import java.nio.file.Path;
import java.util.function.Consumer;

/** Saves a snapshot of the cluster in use, and its manifest. */
@FunctionalInterface
public interface SnapshotSaving {

    void save(Path file, Consumer<String> problems) throws InterruptedException;
}
