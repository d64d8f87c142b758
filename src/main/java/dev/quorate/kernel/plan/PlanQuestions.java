package dev.quorate.kernel.plan;

/** Asks the operator whether to continue a plan that is already running. */
@FunctionalInterface
public interface PlanQuestions {

    /** Continues without asking. */
    PlanQuestions NONE = _ -> {};

    /**
     * Returns when the operator agrees.
     *
     * @throws dev.quorate.base.failure.OperatorException if the operator does not agree, which ends the plan
     */
    void ask(String question);

    /** Shows something that the operator needs in order to answer the next question. */
    default void tell(String sentence) {}

    /** Whether every question is answered with yes in advance, so that nobody acts on it. */
    default boolean isUnattended() {
        return true;
    }
}
