package dev.quorate.kernel.plan;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Runs one step of a plan. */
final class StepRun {

    /** The gate of the step that this thread applies. */
    static final ScopedValue<StepGate> GATE = ScopedValue.newInstance();

    private final Step step;
    private final PlanListener listener;
    private final Clock clock;
    private Checkpoint checkpoint = Checkpoint.NONE;
    private Instant start;

    StepRun(Step step, PlanListener listener, Clock clock) {
        this.step = step;
        this.listener = listener;
        this.clock = clock;
        this.start = clock.instant();
    }

    /** Asks at {@code newCheckpoint} before the step changes anything. */
    void stopAt(Checkpoint newCheckpoint) {
        checkpoint = newCheckpoint;
    }

    /** Whether the step has nothing to do; false if it cannot inspect its target. */
    boolean isDone() throws InterruptedException {
        try {
            return step.inspect() instanceof StepState.Done;
        } catch (OperatorException e) {
            return false;
        }
    }

    /** Inspects the target, changes it if needed, and inspects it again. */
    StepOutcome make(StepGate gate) throws InterruptedException {
        start = clock.instant();
        try (var _ = StepReads.forChange(step)) {
            return finish(takeTo(state -> applied(state, gate)));
        }
    }

    /**
     * Only inspects the target.
     *
     * @param awaited title of an earlier step that has something to do. If this step cannot inspect its target, its
     *     state is reported as unknown until then
     */
    StepOutcome inspect(Optional<String> awaited) throws InterruptedException {
        start = clock.instant();
        StepOutcome outcome = takeTo(state -> StepOutcome.unchanged(step, state, took()));
        Optional<Failure> spared = outcome.failure()
                .map(FailureException::failure)
                .filter(failure -> failure.refusal().sparesVolume());
        if (spared.isPresent()) {
            return finish(StepOutcome.unchanged(step, postponed(spared.get()), took()));
        }
        if (awaited.isPresent() && couldNotInspect(outcome)) {
            return finish(StepOutcome.unchanged(
                    step,
                    StepState.unknownUntil(
                            awaited.get(),
                            outcome.failure().orElseThrow().failure().what()),
                    took()));
        }
        return finish(outcome);
    }

    private StepState postponed(Failure why) {
        return step instanceof CheckStep || !step.changes()
                ? StepState.done(
                        "not checked yet", List.of("the files are checked only when the plan runs: " + why.what()))
                : StepState.unknownUntil("connect to host", why.what());
    }

    private static boolean couldNotInspect(StepOutcome outcome) {
        return outcome.before() instanceof StepState.UnknownUntil
                && outcome.failure().filter(OperatorException.class::isInstance).isPresent();
    }

    /** The step's turn; 0 if it cannot be determined. The cause is reported when the step is inspected. */
    int turn() throws InterruptedException {
        try {
            return step.turn();
        } catch (OperatorException e) {
            return 0;
        }
    }

    /** Handles a step that has something to do, or whose state is not known yet. */
    @FunctionalInterface
    private interface Answer {
        StepOutcome to(StepState open) throws InterruptedException;
    }

    private StepOutcome takeTo(Answer answer) throws InterruptedException {
        StepState found = StepState.uninspected(step);
        try {
            found = StepReads.inspect(step);
            listener.stepInspected(step, found);
            return switch (found) {
                case StepState.Done done -> StepOutcome.unchanged(step, done, took());
                case StepState.Needed needed -> answer.to(needed);
                case StepState.UnknownUntil unknown -> answer.to(unknown);
                case StepState.Blocked blocked -> failed(found, blocked.failure());
            };
        } catch (FailureException e) {
            return failed(found, e);
        }
    }

    private StepOutcome applied(StepState open, StepGate gate) throws InterruptedException {
        if (open instanceof StepState.UnknownUntil later) {
            return failed(
                    open, step.missingInput().map(StepState.Blocked::failure).orElseGet(later::failure));
        }
        if (checkpoint.heldUp()) {
            ReadScope.forget();
            return takeTo(state -> applied(state, gate));
        }
        gate.before(step);
        listener.stepApplying(step);
        try {
            ScopedValue.where(GATE, gate).call(() -> {
                step.apply();
                return step;
            });
        } finally {
            ReadScope.forget();
        }
        return switch (StepReads.inspect(step)) {
            case StepState.Done done when step.changes() -> StepOutcome.changed(step, open, took());
            case StepState.Done done -> StepOutcome.unchanged(step, done, took());
            case StepState.Needed needed -> failed(open, withoutEffect(needed.why()));
            case StepState.UnknownUntil later -> failed(open, withoutEffect(later.obstacle()));
            case StepState.Blocked blocked -> failed(open, blocked.failure());
        };
    }

    private static OperatorException withoutEffect(String found) {
        return OperatorException.of(ExitCode.ERROR, "the step ran, but the check afterwards found: " + found);
    }

    private StepOutcome finish(StepOutcome outcome) {
        listener.stepFinished(outcome);
        return outcome;
    }

    private StepOutcome failed(StepState found, FailureException failure) {
        return StepOutcome.failed(step, found, failure, took());
    }

    private Duration took() {
        return Duration.between(start, clock.instant());
    }
}
