package dev.quorate.change.view;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/** A step of a plan, as it is shown. */
record PlanRow(String step, String target, State state, String why, List<Change> changes) {

    /** The state of a step. */
    enum State {
        DONE("done"),
        NEEDED("needed"),
        LATER("later"),
        REFUSED("refused"),
        UNSEEN("could not look");

        private final String word;

        State(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }

        /** Whether the step still has, or may have, something to do. */
        boolean open() {
            return this == NEEDED || this == LATER;
        }
    }

    PlanRow {
        changes = List.copyOf(changes);
    }

    static PlanRow of(StepOutcome outcome) {
        String step = outcome.step().title();
        String target = outcome.step().target();
        if (outcome.failure().isPresent()) {
            return failed(outcome, outcome.failure().get());
        }
        return switch (outcome.before()) {
            case StepState.Done(String found, List<String> warnings, boolean differs) ->
                new PlanRow(step, target, State.DONE, found, Change.all(warnings));
            case StepState.Needed(String why, List<Change> changes) ->
                new PlanRow(step, target, State.NEEDED, why, changes);
            case StepState.UnknownUntil later -> new PlanRow(step, target, State.LATER, later.text(), later.changes());
            case StepState.Blocked(String reason, String remedy) ->
                new PlanRow(step, target, State.REFUSED, reason, List.of(Change.of(remedy)));
        };
    }

    private static PlanRow failed(StepOutcome outcome, FailureException thrown) {
        Failure failure = thrown.failure();
        State state = outcome.refused() ? State.REFUSED : State.UNSEEN;
        return new PlanRow(
                outcome.step().title(),
                outcome.step().target(),
                state,
                failure.what(),
                Change.all(Optional.ofNullable(failure.hint()).stream().toList()));
    }

    PlanRow with(List<Change> otherChanges) {
        return new PlanRow(step, target, state, why, otherChanges);
    }
}
