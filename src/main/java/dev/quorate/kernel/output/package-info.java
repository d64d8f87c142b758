/**
 * Results and how they are written. A {@link dev.quorate.kernel.output.View} provides one result as a tree, a table and lines; each
 * format is a renderer for one of these. A view streams, so a result may be larger than memory.
 *
 * <p>Standard output carries data only. This package does not depend on commands, clients or terminals.
 */
@NullMarked
package dev.quorate.kernel.output;

import org.jspecify.annotations.NullMarked;
