/**
 * The declaration of a command (its words, arguments and flags) and the bound line that it runs with.
 *
 * <p>Features declare {@link dev.quorate.kernel.command.CommandSpec}s. The console uses these declarations to parse and
 * check lines, for completion and for help, so these always agree. The package is separate from features and the console
 * because neither may depend on the other.
 */
@NullMarked
package dev.quorate.kernel.command;

import org.jspecify.annotations.NullMarked;
