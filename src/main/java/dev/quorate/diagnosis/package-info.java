/**
 * The layer that says what is wrong with a cluster and what to do. It changes nothing.
 *
 * <p>{@code collect} gathers the {@code evidence}, and the {@code rules} turn it into a {@code result} with {@code advice}. The layer
 * is above {@code change} because it asks the steps' own checks what a repair would find.
 */
@NullMarked
package dev.quorate.diagnosis;

import org.jspecify.annotations.NullMarked;
