/**
 * The second stage of a diagnosis: turns problems into options, each a list of steps. It puts the repair of the first violated
 * invariant between the obstacles and what can wait, and adds the prerequisites of their actions. It removes no step, except one that repeats another.
 *
 * <p>Obstacles come first because other steps would fail with them: a blocked port, a wrong clock, an expired certificate. Then
 * one fault is repaired at a time: separate histories, wrong data, the quorum, space, and single members. Among alternatives,
 * those that lose no data come first, and those with a precondition last.
 */
@NullMarked
package dev.quorate.diagnosis.plan;

import org.jspecify.annotations.NullMarked;
