/**
 * The layer of snapshots and continuous backups: where they are stored, the agent that writes them, and what they can restore.
 */
@NullMarked
package dev.quorate.backup;

import org.jspecify.annotations.NullMarked;
