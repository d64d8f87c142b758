package dev.quorate.format.datadir;

import java.util.Optional;

/**
 * A database that the log of a damaged member continues, in place of its own.
 *
 * @param name of the member that has it, or of the snapshot
 * @param snapshot its location, as an operator types it; empty if a member has the database
 * @param laterWrites the number of write requests in the log that follow it. A request can also have failed
 */
public record OtherDatabase(String name, Optional<String> snapshot, MemberDatabase database, long laterWrites) {

    /** {@code the database of etcd2}, {@code the snapshot backup.db}. */
    public String text() {
        return (snapshot.isPresent() ? "the snapshot " : "the database of ") + name;
    }

    /** What the log adds to it. */
    String gain() {
        return "%d write %s after revision %d"
                .formatted(laterWrites, laterWrites == 1 ? "request" : "requests", database.revision());
    }
}
