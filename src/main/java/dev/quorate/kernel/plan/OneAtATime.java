package dev.quorate.kernel.plan;

import java.time.Duration;
import java.util.List;

/** Passes the events of a parallel stage to listeners one at a time. */
final class OneAtATime implements PlanListener {

    private final List<PlanListener> listeners;

    OneAtATime(PlanListener... listeners) {
        this.listeners = List.of(listeners);
    }

    @Override
    public synchronized void planStarted(Plan plan) {
        listeners.forEach(listener -> listener.planStarted(plan));
    }

    @Override
    public synchronized void stageStarted(Stage stage) {
        listeners.forEach(listener -> listener.stageStarted(stage));
    }

    @Override
    public synchronized void stepInspected(Step step, StepState state) {
        listeners.forEach(listener -> listener.stepInspected(step, state));
    }

    @Override
    public synchronized void stepApplying(Step step) {
        listeners.forEach(listener -> listener.stepApplying(step));
    }

    @Override
    public synchronized void stepFinished(StepOutcome outcome) {
        listeners.forEach(listener -> listener.stepFinished(outcome));
    }

    @Override
    public synchronized void targetLeftOut(StepOutcome outcome) {
        listeners.forEach(listener -> listener.targetLeftOut(outcome));
    }

    @Override
    public synchronized void stageFinished(Stage stage, List<StepOutcome> outcomes, Duration took) {
        listeners.forEach(listener -> listener.stageFinished(stage, outcomes, took));
    }

    @Override
    public synchronized void planFinished(PlanReport report, Duration took) {
        listeners.forEach(listener -> listener.planFinished(report, took));
    }

    @Override
    public synchronized void warned(String warning) {
        listeners.forEach(listener -> listener.warned(warning));
    }
}
