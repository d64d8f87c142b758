package dev.quorate.kernel.plan;

import java.time.Duration;
import java.util.List;

/**
 * Receives the events of a plan. Steps of a parallel stage run in threads of their own, but events arrive one at a
 * time, so implementations need no lock.
 */
public interface PlanListener {

    PlanListener NONE = new PlanListener() {};

    /** A listener that passes each event to this one and then to {@code other}. */
    default PlanListener and(PlanListener other) {
        return new OneAtATime(this, other);
    }

    default void planStarted(Plan plan) {}

    default void stageStarted(Stage stage) {}

    /** The step has inspected its target. Nothing has been changed yet. */
    default void stepInspected(Step step, StepState state) {}

    /** The step is about to change its target. */
    default void stepApplying(Step step) {}

    default void stepFinished(StepOutcome outcome) {}

    /** The target of this step is left out of the plan, which continues without it. */
    default void targetLeftOut(StepOutcome outcome) {}

    /** All steps of the stage are done, or one has failed. */
    default void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {}

    /** The plan is complete. Not called for a plan that fails or is interrupted. */
    default void planFinished(PlanReport report, Duration took) {}

    /** A check that is not a step of the plan has a warning for the operator. */
    default void warned(String warning) {}
}
