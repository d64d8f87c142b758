/**
 * The history of typed lines: one file for each cluster, readable only by its owner, without secrets. It does not depend on
 * the terminal, so that {@code history} works without one.
 */
@NullMarked
package dev.quorate.console.history;

import org.jspecify.annotations.NullMarked;
