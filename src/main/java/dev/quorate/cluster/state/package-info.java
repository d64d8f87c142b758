/**
 * Declares each kind of file in a cluster's journal once, and reads and writes them all. What damage means, what is shared with the hosts,
 * what an update keeps and what a removal deletes is derived from that table, so that a new kind cannot be missing from one of those lists.
 *
 * <p>The undo journal is in the same directory, but belongs to the session: it also exists for clusters that have no cluster file.
 */
@NullMarked
package dev.quorate.cluster.state;

import org.jspecify.annotations.NullMarked;
