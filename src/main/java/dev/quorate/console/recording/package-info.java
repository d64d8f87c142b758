/** Writes the lines that are typed at the prompt into a script that can run again. */
@NullMarked
package dev.quorate.console.recording;

import org.jspecify.annotations.NullMarked;
