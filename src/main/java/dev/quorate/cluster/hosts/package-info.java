/**
 * Opens the hosts of a cluster's members, over SSH or on this machine.
 */
@NullMarked
package dev.quorate.cluster.hosts;

import org.jspecify.annotations.NullMarked;
