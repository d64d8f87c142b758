/**
 * Reads the data directory of a member without etcd and without changing it, also while the member runs: the write-ahead
 * log tells how far the member got, the database what it has stored.
 *
 * <p>After a quorum is lost, the members that are left must be compared by their files: none of them can be asked, and
 * nothing etcd ships does this. The first that {@link dev.quorate.format.datadir.DataDirectory#BEST_FIRST} puts is the one to
 * recover from.
 *
 * <p>The log is read as etcd's {@code server/storage/wal} does: length, padding and CRC-32C of each record, an incomplete
 * last record ignored. The database is read by {@code format.bolt} and {@code format.store}.
 */
@NullMarked
package dev.quorate.format.datadir;

import org.jspecify.annotations.NullMarked;
