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
 *
 * <p>The comparison of a database with its log cannot find the loss of a request that etcd may have refused: one during or
 * before an alarm, a transaction with reads or several conditions, and with authentication one of a user without the role root,
 * or one just before a change of users or roles. A lost change of keys after the last compaction still shows as a gap in the
 * revisions, unless it was the last. Nor can it find a wrong value just before a damaged part of the log, a lost change of the
 * member list, or on etcd 3.4 a lost password change or a lost lease without keys.
 */
@NullMarked
package dev.quorate.format.datadir;

import org.jspecify.annotations.NullMarked;
