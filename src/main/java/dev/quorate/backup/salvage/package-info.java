/**
 * Makes a snapshot from the files of a member that does not run, whether they are on its host or are a copy on this machine.
 *
 * <p>The files are only read. The log is applied by etcd itself, to a copy and without a network, because only etcd can tell what each
 * request did.
 *
 * <p>A log is applied to another database only if both are of the same cluster and no write is missing between them. The logs
 * of several members are never combined. A log is enough by itself only if it goes back to the creation of the cluster, which
 * is never so after a restore. The gaps of an inexact result are filled from the other members' databases and the two newest
 * snapshots. Only the complete logs of a majority prove that no acknowledged write is lost.
 */
@NullMarked
package dev.quorate.backup.salvage;

import org.jspecify.annotations.NullMarked;
