/**
 * {@code every}: runs a line repeatedly and marks what has changed.
 *
 * <p>A line runs as in a script, and its output is collected, so that the screen can be replaced at once.
 */
@NullMarked
package dev.quorate.console.repeat;

import org.jspecify.annotations.NullMarked;
