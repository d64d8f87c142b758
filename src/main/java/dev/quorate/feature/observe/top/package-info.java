/**
 * {@code top}: shows what the members of a cluster do at the moment, until the operator leaves.
 *
 * <p>{@link dev.quorate.feature.observe.top.ClusterMonitor} queries each member on threads of its own, so a member that hangs delays
 * neither the others nor the screen. Whatever it has received by then is a {@link dev.quorate.feature.observe.top.ClusterReading}, the only
 * input of the live view and of the batch output. Rates are differences between two readings of a member's metrics.
 *
 * <p>To add a column, add a constant to {@link dev.quorate.feature.observe.top.TopColumn}.
 */
@NullMarked
package dev.quorate.feature.observe.top;

import org.jspecify.annotations.NullMarked;
