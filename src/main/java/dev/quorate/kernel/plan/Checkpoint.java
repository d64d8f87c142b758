package dev.quorate.kernel.plan;

import dev.quorate.base.failure.FailureException;
import java.util.Optional;

/**
 * Asks the operator before a step changes anything. Steps that share a checkpoint ask only once, whichever comes first.
 */
final class Checkpoint {

    static final Checkpoint NONE = new Checkpoint(new Stage.Question("", false), PlanQuestions.NONE, () -> false);

    private final Stage.Question question;
    private final PlanQuestions operator;
    private final Condition due;
    private volatile boolean passed;
    private Optional<FailureException> refusal = Optional.empty();

    /** Whether the question is due. Checked only when a step has something to do. */
    @FunctionalInterface
    interface Condition {
        boolean holds() throws InterruptedException;
    }

    Checkpoint(Stage.Question question, PlanQuestions operator, Condition due) {
        this.question = question;
        this.operator = operator;
        this.due = due;
    }

    /** @return whether the operator was asked in the meantime, so that the step must inspect its target again */
    boolean heldUp() throws InterruptedException {
        return !passed && ask();
    }

    private synchronized boolean ask() throws InterruptedException {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        if (!passed && due.holds()) {
            try {
                question.briefing().giveTo(operator);
                operator.ask(question.text());
            } catch (FailureException e) {
                refusal = Optional.of(e);
                throw e;
            }
            passed = true;
        }
        return passed;
    }
}
