/**
 * Completion in the operating system's shells: a script for each shell, generated from the declarations of the commands, and
 * the hidden command that the scripts call for names that only the cluster knows.
 *
 * <p>The scripts answer as much as possible themselves, because starting the program takes a moment. {@code completions/}
 * contains the generated scripts; a test checks that they are up to date.
 */
@NullMarked
package dev.quorate.console.completion.script;

import org.jspecify.annotations.NullMarked;
