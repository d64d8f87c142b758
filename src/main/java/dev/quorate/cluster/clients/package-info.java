/**
 * The clients of a cluster: who is connected, who is refused, and what they will notice of a change.
 *
 * <p>etcd ties no connection to a user or an application, and a client that is idle or not running leaves no trace. So these classes
 * report what was seen, and never conclude that there are no clients.
 */
@NullMarked
package dev.quorate.cluster.clients;

import org.jspecify.annotations.NullMarked;
