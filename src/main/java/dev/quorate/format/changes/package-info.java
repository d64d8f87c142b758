/**
 * Writes and reads the change files of a continuous backup, and makes a snapshot of an older snapshot and such changes.
 * {@code backup.destination} defines the names of the files.
 *
 * <p>Changes are not replayed through etcd: that costs a round of raft for each, and gives the keys new revisions. The entries
 * that etcd would have stored are written straight into a new database.
 *
 * <h2>The format, version 1</h2>
 *
 * <p>Files of an unknown version are refused. Numbers are signed and big-endian. The type {@code bytes} is an {@code int32} length
 * followed by that many bytes. The type {@code text} is the same, with UTF-8 as its content. The type {@code time} is an
 * {@code int64} number of milliseconds since 1970.
 *
 * <p>A change file begins with the 16 bytes {@code QUORATE-CHANGES\n}, followed by frames:
 *
 * <pre>
 * int32  length of the content
 * int32  CRC-32C of those 4 bytes
 *        content: one byte for the kind of frame (H, B or E), then the fields of that kind
 * int32  CRC-32C of the content
 * </pre>
 *
 * <p>A crash can leave an incomplete frame or zeros at the end of a file. A reader ignores both. Any other wrong length or checksum
 * means that the file is damaged.
 *
 * <p>The first frame is the header, {@code H}:
 *
 * <pre>
 * int32  version     1
 * int64  cluster ID
 * text   name        of this file
 * text   cluster     the name of the cluster
 * text   agent       the host name and the state directory of the agent that wrote the file, separated by a colon
 * text   snapshot    the name of the newest snapshot of the series
 * text   gap         why this series does not continue the previous one
 * </pre>
 *
 * <p>A batch, {@code B}, has the changes that the agent wrote at one time:
 *
 * <pre>
 * int64  revision     the last one that is saved, including this batch
 * time   complete     every change that etcd acknowledged before this time is saved
 * int64  fingerprint  the CRC-32C of the keys and values that the last revision wrote, or -1 if it is unknown;
 *                     a quick test that the cluster was not restored
 * int64  access       twice the auth revision at the time of the newest snapshot, plus 1 if authentication was
 *                     enabled; -1 if it is unknown
 *        changes      the rest of the content, compressed with zlib
 * </pre>
 *
 * <p>After decompression, {@code changes} has an {@code int32} count of revisions, the revisions, an {@code int32} count of leases,
 * and the leases. A batch without revisions and leases is a heartbeat, which only shows that the agent was running.
 *
 * <pre>
 * revision  int64 number, time at which the cluster was last known not to have it, time at which the agent saw it,
 *           int32 count of events, and all events of its transaction in order
 * event     one byte (1 for a deletion, 0 for a put), bytes key, bytes value, int64 create revision, int64 version,
 *           int64 lease ID
 * lease     int64 ID, int64 granted TTL in seconds; a lease may be in a later batch than its first key
 * </pre>
 *
 * <p>The revisions in a series are consecutive. A change file may begin by repeating revisions of the previous file, and a reader
 * must skip those.
 *
 * <p>The last frame, {@code E}, has one {@code text} field with the name of the next change file, which already exists. The name is
 * empty if the agent was stopped. If the agent has crashed, the file has no such frame.
 */
@NullMarked
package dev.quorate.format.changes;

import org.jspecify.annotations.NullMarked;
