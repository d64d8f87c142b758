/**
 * Where snapshots are kept, and how one is fetched, verified and restored.
 */
@NullMarked
package dev.quorate.backup.snapshot;

import org.jspecify.annotations.NullMarked;
