package dev.quorate.change.view;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.kernel.plan.Change;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import java.util.List;
import java.util.Optional;

/**
 * A step of a plan, as it is shown.
 *
 * @param why the reason in JSON and in tables
 * @param reason the same without the step that this one depends on; empty if it is not known yet
 */
record PlanRow(StepLabel label, State state, String why, String reason, List<Change> changes) {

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

    private PlanRow(StepLabel label, State state, String why, List<Change> changes) {
        this(label, state, why, why, changes);
    }

    String step() {
        return label.title();
    }

    String target() {
        return label.target();
    }

    static PlanRow of(StepOutcome outcome) {
        StepLabel label = outcome.step().label();
        if (outcome.failure().isPresent()) {
            return failed(outcome, outcome.failure().get());
        }
        return switch (outcome.before()) {
            case StepState.Done(String found, List<String> warnings, boolean differs) ->
                new PlanRow(label, State.DONE, found, Change.all(warnings));
            case StepState.Needed(String why, List<Change> changes) -> new PlanRow(label, State.NEEDED, why, changes);
            case StepState.UnknownUntil later ->
                new PlanRow(label, State.LATER, later.text(), later.why(), later.changes());
            case StepState.Blocked(String reason, Hint remedy) ->
                new PlanRow(label, State.REFUSED, reason, List.of(Change.of(remedy.text())));
        };
    }

    private static PlanRow failed(StepOutcome outcome, FailureException thrown) {
        Failure failure = thrown.failure();
        State state = outcome.refused() ? State.REFUSED : State.UNSEEN;
        return new PlanRow(
                outcome.step().label(),
                state,
                failure.what(),
                Change.all(Optional.ofNullable(failure.hint()).stream().toList()));
    }

    /** The reason that a plan shows to people; empty if it is obvious or not known yet. */
    String shownReason() {
        return StepDescription.of(step()).is(StepDescription.Option.NO_REASON) ? "" : reason;
    }

    /** Whether the step may turn out to be unnecessary when the steps before it have run. */
    boolean isUncertain() {
        return state == State.LATER
                && reason.isEmpty()
                && changes.isEmpty()
                && !StepDescription.of(step()).is(StepDescription.Option.CERTAIN);
    }

    PlanRow with(List<Change> otherChanges) {
        return new PlanRow(label, state, why, reason, otherChanges);
    }
}
