package dev.quorate.cluster.state;

import java.time.Instant;
import java.util.Optional;

/** The result of reading a {@link JournalFile}. */
public sealed interface Stored<T> {

    /** @param written when the file was last modified */
    record Present<T>(T content, Instant written) implements Stored<T> {}

    record Absent<T>() implements Stored<T> {}

    /** The file exists, but cannot be read, or its parser rejects it. */
    record Damaged<T>() implements Stored<T> {}

    /** A later release has written something that this one does not know. */
    record Newer<T>() implements Stored<T> {}

    /** Empty for a damaged file too. A command can then still look at the cluster; see {@link StateFile.Trait#ESSENTIAL} for changes. */
    default Optional<T> value() {
        return this instanceof Present<T> present ? Optional.of(present.content()) : Optional.empty();
    }

    /** Whether the file exists, and cannot be used. */
    default boolean isUnusable() {
        return this instanceof Damaged<T> || this instanceof Newer<T>;
    }
}
