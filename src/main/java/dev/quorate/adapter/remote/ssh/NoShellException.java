package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** The host ended a session before the command began: the login shell, a forced command or sudo did not run it. */
class NoShellException extends IOException {

    NoShellException(int status, String printed) {
        this("the session ended with status " + status + (printed.isEmpty() ? "" : ": " + printed));
    }

    NoShellException(String reason) {
        super(reason);
    }
}
