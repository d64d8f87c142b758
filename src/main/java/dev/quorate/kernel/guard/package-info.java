/**
 * Asks the operator to confirm changes. How a {@link dev.quorate.kernel.guard.Confirmation} asks depends on the
 * {@link dev.quorate.kernel.guard.Risk}. Conditions that must hold before a change are checks, see {@code kernel.finding}.
 */
@NullMarked
package dev.quorate.kernel.guard;

import org.jspecify.annotations.NullMarked;
