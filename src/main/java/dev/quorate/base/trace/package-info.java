/** Collects what a line does while {@code explain} tries it. Uses nothing else, so that every layer can report to it. */
@NullMarked
package dev.quorate.base.trace;

import org.jspecify.annotations.NullMarked;
