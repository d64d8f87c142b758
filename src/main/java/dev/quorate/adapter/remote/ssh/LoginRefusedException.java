package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;

/** Marks a failure as the refusal of a login by a server whose host key is trusted. */
final class LoginRefusedException extends Exception {

    private LoginRefusedException() {
        super("the login was refused");
    }

    static OperatorException of(Failure failure) {
        return new OperatorException(failure, new LoginRefusedException());
    }
}
