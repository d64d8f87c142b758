/**
 * Reads the destination of a continuous backup: which points it can restore, and the snapshot of each.
 *
 * <p>A destination has series. A series is one unbroken history of one cluster: snapshots, and change files that do not depend on
 * any one of them. So changes are saved while a snapshot is taken, and an older snapshot replaces a damaged one. The names of
 * the files are the only index: there is none that could be lost or out of date.
 */
@NullMarked
package dev.quorate.backup.destination;

import org.jspecify.annotations.NullMarked;
