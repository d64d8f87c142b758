/**
 * {@code recover}: shows the diagnosis of a cluster, and which one command repairs it at what cost. It has no repairs of its
 * own: {@code --repair} runs the printed commands through the console, so that they have one set of guards.
 */
@NullMarked
package dev.quorate.feature.rescue.recover;

import org.jspecify.annotations.NullMarked;
