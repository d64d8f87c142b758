/** Collects what a line does while {@code explain} tries it. Every layer can report to it. */
@NullMarked
package dev.quorate.base.trace;

import org.jspecify.annotations.NullMarked;
