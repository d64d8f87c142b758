/**
 * Proposals for Tab, from the declarations of the commands, from files, and from the cluster. Nothing here depends on a
 * terminal.
 *
 * <p>Network queries run on another thread, and the caller waits no longer than {@link dev.quorate.console.completion.Lookups}
 * allows: a cluster in trouble must not block the line that the operator is typing to repair it. An answer that comes too
 * late is available at the next Tab.
 */
@NullMarked
package dev.quorate.console.completion;

import org.jspecify.annotations.NullMarked;
