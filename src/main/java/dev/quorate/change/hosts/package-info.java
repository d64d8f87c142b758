/**
 * Opens the hosts of a cluster's members, over SSH or on this machine.
 */
@NullMarked
package dev.quorate.change.hosts;

import org.jspecify.annotations.NullMarked;
