package dev.quorate.console.run;

import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Refusal;

/**
 * How a line ended.
 *
 * @param status 0 for success, else the exit status of its failure
 * @param leave whether the operator asked to leave the console or script
 * @param loginRefused whether it failed because of a wrong password
 */
public record Outcome(int status, boolean leave, boolean loginRefused) {

    public static final Outcome DONE = new Outcome(0, false);

    public Outcome(int status, boolean leave) {
        this(status, leave, false);
    }

    static Outcome failed(FailureException failure) {
        boolean loginRefused = failure.failure().refusal() == Refusal.WRONG_PASSWORD;
        return new Outcome(failure.exitStatus(), false, loginRefused);
    }

    public boolean succeeded() {
        return status == 0;
    }
}
