package dev.quorate.kernel.plan;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The outcome of one step.
 *
 * @param before result of the first inspection
 * @param changed whether the step made a change
 * @param failure why the step failed; empty if it is done or was only inspected
 */
public record StepOutcome(
        Step step, StepState before, boolean changed, Optional<FailureException> failure, Duration took) {

    /** Whether the step was refused. Any other failure means that it could not inspect or change its target. */
    public boolean refused() {
        return before instanceof StepState.Blocked;
    }

    /** Its failure, with the step and its target. */
    public Failure described() {
        Failure own = failure.orElseThrow().failure();
        return own.withWhat(cannot() + ": " + own.what());
    }

    StepOutcome withHint(UnaryOperator<Hint> reworded) {
        StepState state = before instanceof StepState.Blocked(String reason, Hint hint)
                ? StepState.blocked(reason, reworded.apply(hint))
                : before;
        return new StepOutcome(step, state, changed, failure.map(thrown -> thrown.withHint(reworded)), took);
    }

    /** How an error about this step starts, for example {@code cannot start etcd2}. */
    String cannot() {
        return StepDescription.of(step.title()).cannot(List.of(step.target()));
    }

    /** What its first inspection has found to change. */
    public List<Change> changes() {
        return switch (before) {
            case StepState.Needed needed -> needed.changes();
            case StepState.UnknownUntil later -> later.changes();
            case StepState.Done _, StepState.Blocked _ -> List.of();
        };
    }

    /** The warnings of its first inspection. */
    public List<String> warnings() {
        return before instanceof StepState.Done done ? done.warnings() : List.of();
    }

    public StepOutcome withoutWarnings(Collection<String> omitted) {
        if (!(before instanceof StepState.Done done)) {
            return this;
        }
        List<String> left = done.warnings().stream()
                .filter(warning -> !omitted.contains(warning))
                .toList();
        return new StepOutcome(step, new StepState.Done(done.found(), left, done.differs()), changed, failure, took);
    }

    /** The warnings of {@code outcomes}, each once, after the targets that it concerns: {@code etcd1, etcd2: text}. */
    public static List<String> warnings(List<StepOutcome> outcomes) {
        Map<String, Set<String>> targets = new LinkedHashMap<>();
        for (StepOutcome outcome : outcomes) {
            if (outcome.before instanceof StepState.Done done) {
                done.warnings()
                        .forEach(warning -> targets.computeIfAbsent(warning, _ -> new LinkedHashSet<>())
                                .add(outcome.step.target()));
            }
        }
        return targets.entrySet().stream()
                .map(warning -> String.join(", ", warning.getValue()) + ": " + warning.getKey())
                .toList();
    }

    static StepOutcome unchanged(Step step, StepState state, Duration took) {
        return new StepOutcome(step, state, false, Optional.empty(), took);
    }

    static StepOutcome changed(Step step, StepState before, Duration took) {
        return new StepOutcome(step, before, true, Optional.empty(), took);
    }

    static StepOutcome failed(Step step, StepState before, FailureException failure, Duration took) {
        return new StepOutcome(step, before, false, Optional.of(failure), took);
    }
}
