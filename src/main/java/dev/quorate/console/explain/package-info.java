/**
 * {@code explain} and {@code export-as}, which take a line without running it.
 *
 * <p>{@code explain} knows no command: it uses the declaration, and traces a dry run. {@code export-as} knows what etcdctl takes.
 */
@NullMarked
package dev.quorate.console.explain;

import org.jspecify.annotations.NullMarked;
