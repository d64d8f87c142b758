package dev.quorate.format.datadir;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A database that the log of a damaged member may continue, in place of its own.
 *
 * @param name of the member that has it, or of the snapshot
 * @param snapshot the file on this machine; empty if a member has it
 */
public record OtherDatabase(String name, Optional<Path> snapshot, MemberDatabase database) {

    /** {@code the database of etcd2}, {@code the snapshot backup.db}. */
    public String text() {
        return (snapshot.isPresent() ? "the snapshot " : "the database of ") + name;
    }
}
