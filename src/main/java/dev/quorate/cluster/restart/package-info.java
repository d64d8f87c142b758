/** The reasons to restart a running member. */
@NullMarked
package dev.quorate.cluster.restart;

import org.jspecify.annotations.NullMarked;
