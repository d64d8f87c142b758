/**
 * Where snapshots are kept, and how one is fetched, verified and restored.
 *
 * <p>If the revision has fallen by more than half between two snapshots, the later ones are probably of an empty cluster. For 30
 * days, they are skipped when the newest snapshot is chosen. After that, the emptied cluster is taken to be the one that its
 * operator wants.
 *
 * <p>A compressed file counts as a snapshot only if it has a manifest, or if its name contains {@code .db.}, {@code snap}, {@code
 * etcd} or {@code on-demand}.
 */
@NullMarked
package dev.quorate.backup.snapshot;

import org.jspecify.annotations.NullMarked;
