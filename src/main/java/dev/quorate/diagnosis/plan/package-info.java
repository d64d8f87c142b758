/**
 * The second stage of a diagnosis: turns problems into options, each a list of steps. It puts the repair of the first violated
 * invariant between the obstacles and what can wait, and adds the prerequisites of their actions. It removes no step, except one that repeats another.
 */
@NullMarked
package dev.quorate.diagnosis.plan;

import org.jspecify.annotations.NullMarked;
