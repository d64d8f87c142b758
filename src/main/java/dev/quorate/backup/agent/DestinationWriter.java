package dev.quorate.backup.agent;

import dev.quorate.backup.destination.ChangeFileName;
import dev.quorate.backup.snapshot.SnapshotStorage;
import dev.quorate.backup.snapshot.WorkDirectory;
import java.nio.file.Path;

/** Where a backup agent writes. */
public sealed interface DestinationWriter permits DirectoryWriter, BucketTarget {

    /** The name under which the destination is remembered. */
    String destination();

    SnapshotStorage storage();

    /** The file that keeps a second backup agent of this machine out. */
    Path lock();

    /** Adds {@code bytes} to a change file that has {@code offset} bytes. They are durable when this returns. */
    void append(ChangeFileName file, long offset, byte[] bytes) throws InterruptedException;

    /** Adds the last {@code bytes} of a change file. */
    void complete(ChangeFileName file, long offset, byte[] bytes) throws InterruptedException;

    /** Where a snapshot is saved before it gets its name. */
    Path draft(WorkDirectory work);

    /** Moves a file from next to the {@link #draft} into the destination. */
    void keep(Path draft, String name) throws InterruptedException;
}
