/**
 * The files and the status of a snapshot schedule on a host. {@code change.schedule} has the steps that install it.
 */
@NullMarked
package dev.quorate.backup.schedule;

import org.jspecify.annotations.NullMarked;
