/**
 * What this machine keeps for a cluster: its file as it is and as it was applied, its lock, and how to connect to it.
 */
@NullMarked
package dev.quorate.cluster.home;

import org.jspecify.annotations.NullMarked;
