/** The commands {@code help}, {@code version} and {@code options}, which describe the program and its commands. */
@NullMarked
package dev.quorate.console.help;

import org.jspecify.annotations.NullMarked;
