/**
 * Waiting, and durations and times as text. {@code Thread.sleep} is used only here. The time of day comes from {@link java.time.Clock}.
 *
 * <p>Every wait is bounded and ends when its thread is interrupted. {@code FairStopwatch} leaves out the time in which this
 * process could not run.
 */
@NullMarked
package dev.quorate.base.time;

import org.jspecify.annotations.NullMarked;
