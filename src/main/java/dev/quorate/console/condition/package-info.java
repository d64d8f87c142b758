/**
 * Conditions on the cluster in use and on values: {@code healthy and revision >= 100}. The commands {@code wait} and
 * {@code assert} take one, and so does {@code if} in scripts.
 */
@NullMarked
package dev.quorate.console.condition;

import org.jspecify.annotations.NullMarked;
