/**
 * What it means for applications that a recovery takes their data back in time.
 *
 * <p>Keys that are all correct can still do harm, because locks and leader keys return to their earlier holders. Patroni then promotes
 * a node that may lack transactions, and rewinds the real primary. Deleting the leader key or revoking its lease is not enough: that
 * starts a race which a lagging node can win. A paused Patroni promotes nobody, unless its key {@code failover} names a candidate. So
 * the members get a copy of the data with these two changes ({@link dev.quorate.change.recovery.clients.PausedInput}), and no client
 * ever sees the data without them.
 *
 * <p>A plan compares all users, but at most 100 keys that have a lease. To keep an outage short, it does not read the locks in a
 * survivor's database that is larger than 64 MiB, or 4 MiB on a distant host, or in a snapshot that stays on a host.
 *
 * <p>Of the encryption keys of Kubernetes, only the names are compared. The EncryptionConfiguration is not read.
 */
@NullMarked
package dev.quorate.change.recovery.clients;

import org.jspecify.annotations.NullMarked;
