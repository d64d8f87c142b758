/**
 * Reads the destination of a continuous backup: which points it can restore, and the snapshot of each.
 *
 * <p>A destination has series. A series is one unbroken history of one cluster: snapshots, and change files that do not depend on
 * any one of them. So changes are saved while a snapshot is taken, and an older snapshot replaces a damaged one. The names of
 * the files are the only index: there is none that could be lost or out of date.
 *
 * <p>In these names, {@code SERIES} is the time at which the series began. Times are in UTC, as in {@code 20260301T104200.123Z}.
 * Files with other names are ignored.
 *
 * <pre>
 * SERIES-rREVISION-TIME.db   an ordinary snapshot of that revision, which was completed at that time
 * ....db.gz                  the same with gzip; its manifest and its result file also have .db.gz in their names
 * ....db.json                the manifest of the snapshot
 * ....db.passed, .db.failed  the result of its self-check; the file has one line of text, but only its name is read
 * ....db.emptied             an empty file that marks a series which began after a loss of data; it stays when its
 *                            snapshot is pruned, and keeps the earlier series from being pruned
 * ....db.before-loss         an empty file that keeps the snapshot, and the changes after it, from being pruned
 * SERIES-NUMBER-rREVISION-TIME.changes
 *                            a change file (see format.changes) with the changes after that revision, which the agent
 *                            saw from that time on; the files of a series are numbered from 000001
 * ....changes.OFFSET         a piece of a change file in remote storage, with its bytes from this offset on
 * .follower                  the lock file of the agent; it exists only in a directory
 * .quorate-draft*            a snapshot that is still being saved to a directory
 * </pre>
 *
 * <p>Within a series, times never decrease. If the clock is set back by more than a second, a new series begins. Its name is then
 * one millisecond later than that of the previous series, so that the names still sort in the right order.
 *
 * <p>The agent only appends to a change file, and begins the next one after 4 MiB or 5 minutes. Remote storage cannot append, so
 * each addition is uploaded as a piece. A complete file is uploaded as a whole, and its pieces are deleted.
 */
@NullMarked
package dev.quorate.backup.destination;

import org.jspecify.annotations.NullMarked;
