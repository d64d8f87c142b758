/**
 * What it means for applications that a recovery takes their data back in time.
 *
 * <p>Keys that are all correct can still do harm, because locks and leader keys return to their earlier holders. Patroni then promotes
 * a node that may lack transactions, and rewinds the real primary. Deleting the leader key or revoking its lease is not enough: that
 * starts a race which a lagging node can win. A paused Patroni promotes nobody, unless its key {@code failover} names a candidate. So
 * the members get a copy of the data with these two changes ({@link dev.quorate.change.recovery.clients.PausedInput}), and no client
 * ever sees the data without them.
 */
@NullMarked
package dev.quorate.change.recovery.clients;

import org.jspecify.annotations.NullMarked;
