package dev.quorate.console.run;

import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Refusal;

/**
 * How a line ended.
 *
 * @param status 0 for success, else the exit status of its failure
 * @param leave whether the operator asked to leave the console or script
 * @param refusal why it failed
 */
public record Outcome(int status, boolean leave, Refusal refusal) {

    public static final Outcome DONE = new Outcome(0, false);

    public Outcome(int status, boolean leave) {
        this(status, leave, Refusal.NONE);
    }

    static Outcome failed(FailureException failure) {
        return new Outcome(failure.exitStatus(), false, failure.failure().refusal());
    }

    public boolean loginRefused() {
        return refusal == Refusal.WRONG_PASSWORD;
    }

    public boolean succeeded() {
        return status == 0;
    }
}
