package dev.quorate.feature.admin.space;

import java.util.Optional;

/** Reports how much disk space is free for the database file of a member. */
@FunctionalInterface
interface FreeDisk {

    /** For clusters whose hosts are unknown. */
    FreeDisk UNKNOWN = _ -> Optional.empty();

    /** Free bytes on the file system with the data of {@code member}; empty if its host cannot be asked. */
    Optional<Long> of(String member) throws InterruptedException;
}
