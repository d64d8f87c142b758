package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** The host ended a session before the command began: the login shell, a forced command or sudo did not run it. */
final class NoShellException extends IOException {

    private final String printed;

    NoShellException(int status, String printed) {
        super("the session ended with status " + status + (printed.isEmpty() ? "" : ": " + printed));
        this.printed = printed;
    }

    String printed() {
        return printed;
    }
}
