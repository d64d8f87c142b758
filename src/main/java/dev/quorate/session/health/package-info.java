/**
 * Checks the state of a cluster in a short time: its members, the status that each reports, and the votes.
 *
 * <p>The check must work when the cluster is broken. It needs neither a quorum nor a working first endpoint, queries
 * all members at once and reports what it knows when its time is up. The status command, the guards and the prompt use
 * it.
 *
 * <p>{@link dev.quorate.session.health.Diagnosis} judges the result for all that show it. {@code status} and the prompt add this
 * machine's records, {@code recover} adds the hosts, and {@code doctor} takes the diagnosis of {@code recover}.
 */
@NullMarked
package dev.quorate.session.health;

import org.jspecify.annotations.NullMarked;
