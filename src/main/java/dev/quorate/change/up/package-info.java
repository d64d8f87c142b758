/** The operations of {@code cluster up}: applying the cluster file, and starting the members that are down. */
@NullMarked
package dev.quorate.change.up;

import org.jspecify.annotations.NullMarked;
