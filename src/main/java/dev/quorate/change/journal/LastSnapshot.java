package dev.quorate.change.journal;

import java.nio.file.Path;
import java.time.Instant;

/**
 * The newest snapshot of a cluster that is kept on this machine.
 *
 * @param revision of its newest key
 */
public record LastSnapshot(Path file, Instant saved, long revision) {}
