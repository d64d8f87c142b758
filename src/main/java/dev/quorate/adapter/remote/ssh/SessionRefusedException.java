package dev.quorate.adapter.remote.ssh;

import java.io.IOException;

/** The connection works, but the server opens no further session on it. */
final class SessionRefusedException extends IOException {

    SessionRefusedException() {
        super("the SSH server allows no further session");
    }
}
