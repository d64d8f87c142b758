/**
 * Checks the state of a cluster in a short time: its members, the status that each reports, and the votes.
 *
 * <p>The check must work when the cluster is broken. It needs neither a quorum nor a working first endpoint, queries
 * all members at once and reports what it knows when its time is up. The status command, the guards and the prompt use
 * it.
 */
@NullMarked
package dev.quorate.session.health;

import org.jspecify.annotations.NullMarked;
