/** Checks of what a member needs to start and serve: files, disks, ports, limits and certificates. They change nothing. */
@NullMarked
package dev.quorate.cluster.start;

import org.jspecify.annotations.NullMarked;
