/**
 * The top layer: reads lines and scripts, binds them to commands, runs them, and owns the terminal. It knows no single
 * feature.
 */
@NullMarked
package dev.quorate.console;

import org.jspecify.annotations.NullMarked;
