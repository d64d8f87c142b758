/** The stages by which a member joins a cluster, leaves it, or is kept out of it. */
@NullMarked
package dev.quorate.change.membership;

import org.jspecify.annotations.NullMarked;
