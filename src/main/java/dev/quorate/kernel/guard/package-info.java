/**
 * Asks the operator to confirm changes. How a {@link dev.quorate.kernel.guard.Confirmation} asks depends on the
 * {@link dev.quorate.kernel.guard.Risk}. Conditions that must hold before a change are checks, see {@code finding}. This
 * package depends only on {@code command}, for asking questions, and {@code failure}.
 */
@NullMarked
package dev.quorate.kernel.guard;

import org.jspecify.annotations.NullMarked;
