/**
 * Reaches members through SSH to their hosts if this machine cannot connect to them directly.
 *
 * <p>A client always tries its present route first, so a direct connection needs neither the cluster file nor SSH. A failure starts a search.
 * A stopped member and a dead host look like a firewall, and must not make a diagnosis slower. So while another member is reached
 * directly, no command waits for a search or logs in for one, unless the silent member is known to be alive.
 *
 * <p>Routes belong to the name of a cluster, because clusters behind different bastions can have the same addresses.
 *
 * <p>The members that need a tunnel are remembered in {@code tunnels/CLUSTER} in the state directory. That file can be deleted at
 * any time.
 */
@NullMarked
package dev.quorate.cluster.tunnel;

import org.jspecify.annotations.NullMarked;
