/** Checks that the machine which SSH reaches is the host of the member that a plan is about to change. */
@NullMarked
package dev.quorate.change.identity;

import org.jspecify.annotations.NullMarked;
