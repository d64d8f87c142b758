/**
 * The record that every change keeps on the hosts, so that a colleague can take over: the cluster file, what is unfinished, where the
 * backups are, and the recent changes.
 *
 * <p>Commands never work on the record itself. They use the cluster's directory on this machine, which is a copy of it. The directory
 * remembers the version that it was last equal to, its base, so that an outdated copy can be told from one with local edits.
 *
 * <p>Versions are ordered by ancestry, because clocks differ, and because the lock for changes needs no majority, so the record can fork.
 * Each version names the one in which the files last changed, so a side that has only started members merges without a choice.
 * A removal leaves a last version on the hosts, because empty hosts could also mean that all data was lost.
 *
 * <p>A record is untrusted input: {@code SharedFiles} lets the same things pass in both directions, and nothing else.
 *
 * <p>Two sides of a fork merge if at most one has changed the files. With equal settings, they also merge if one has changed only
 * the backups and the other only the rest of the journal, or if they differ only in an unfinished {@code cluster up}, restart or
 * renewal. A copy that is older than all 1,000 listed ancestors counts as a fork. A copy is updated without a question only if most
 * hosts that have a record agree; for {@code members}, {@code certificates} and {@code profile}, most of all members must agree.
 *
 * <p>For the unit {@code etcd.service}, the record is {@code /var/lib/quorate-etcd.service/shared}, which only root can read. Next
 * to it, {@code shared.files} has the checksums that reveal changes by other tools. The base is {@code journal/shared} in the
 * cluster's directory. The record is text. It begins with {@code quorate-shared-record 2}, its ID and its ancestors, and its last
 * line has the SHA-256 of the other lines. The number is 1 for a cluster without the safe defaults, which releases before 2.0.0 can
 * still change. A record counts as damaged if it exceeds 1 MiB or 50 files, if one of its files exceeds 65,536 characters, or if its
 * cluster file has a setting that belongs only on one machine.
 */
@NullMarked
package dev.quorate.cluster.shared;

import org.jspecify.annotations.NullMarked;
