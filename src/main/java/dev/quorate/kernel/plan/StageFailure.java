package dev.quorate.kernel.plan;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the failure of a stage: which stage, which targets and why, and how to continue. */
final class StageFailure {

    private StageFailure() {}

    /** Finds an interruption by the operator. It is the only failure that ends a preview. */
    static Optional<FailureException> ofInterruption(Plan plan, List<StepOutcome> outcomes) {
        return outcomes.stream()
                .flatMap(outcome -> outcome.failure().stream())
                .filter(Interruption.class::isInstance)
                .findFirst();
    }

    /** Combines {@code failures} into one. The first decides the exit code. */
    static Optional<FailureException> together(Collection<FailureException> failures) {
        List<FailureException> all = List.copyOf(failures);
        if (all.size() < 2) {
            return all.stream().findFirst();
        }
        Hint hints =
                Hint.join("; then ", all.stream().map(each -> each.failure().next()));
        String what = all.stream().map(each -> each.failure().what()).collect(Collectors.joining("\n"));
        FailureException first = all.getFirst();
        return Optional.of(
                first.describedAs(new Failure(what, hints, first.failure().exitCode())));
    }

    static Optional<FailureException> of(Plan plan, List<StepOutcome> outcomes) {
        List<StepOutcome> failed = outcomes.stream()
                .filter(outcome -> outcome.failure().isPresent())
                .toList();
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        FailureException first = failed.getFirst().failure().orElseThrow();
        Failure failure = new Failure(
                what(plan, failed), hint(plan, failed), first.failure().exitCode());
        return Optional.of(first.describedAs(failure));
    }

    private static String what(Plan plan, List<StepOutcome> failed) {
        String what = failed.stream().map(outcome -> outcome.described().what()).collect(Collectors.joining("\n"));
        return plan.stages().size() == 1 ? what : plan.name() + " stopped: " + what;
    }

    private static Hint hint(Plan plan, List<StepOutcome> failed) {
        Hint own = Hint.join(
                "; then ", failed.stream().map(outcome -> outcome.described().next()));
        if (failed.stream()
                .map(StepOutcome::described)
                .anyMatch(each -> each.next().isEmpty() && !each.canPass())) {
            return own.only(step -> step.kind() != Hint.Kind.REPEAT).plus("; ", plan.afterLastingError());
        }
        return plan.stages().size() > 1 || own.isEmpty()
                ? Hint.join("; then ", Stream.of(own.beforeRepeat(), plan.toContinue()))
                : own;
    }
}
