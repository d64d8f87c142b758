/**
 * The backup agent saves a snapshot, and then every change that a watch reports.
 *
 * <p>The backup agent keeps no state of its own. After any failure it does what it does after {@code kill -9}: it reads where the
 * destination ends, and watches from there. So etcd's history is its only buffer, nothing piles up in memory or on a member's disk, and
 * the way back from a failure is the one that every start takes. What has been compacted meanwhile is a gap.
 *
 * <p>Nothing is appended on trust. {@code HistoryCheck} compares the cluster with the backup before a series continues, {@code
 * DestinationOwner} decides who may begin a new one, and each snapshot is compared with the changes before it.
 */
@NullMarked
package dev.quorate.backup.agent;

import org.jspecify.annotations.NullMarked;
