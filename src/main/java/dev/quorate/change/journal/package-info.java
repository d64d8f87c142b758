/**
 * Records of changes that cannot be seen again by inspecting the cluster, so that another console can continue them.
 */
@NullMarked
package dev.quorate.change.journal;

import org.jspecify.annotations.NullMarked;
