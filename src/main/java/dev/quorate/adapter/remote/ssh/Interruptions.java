package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;

/** Finds an interruption that sshj has wrapped in another exception. */
final class Interruptions {

    private Interruptions() {}

    /** @throws InterruptedException if an interruption caused {@code e}, or this thread was interrupted meanwhile */
    static void rethrow(IOException e) throws InterruptedException {
        boolean wrapped = ConnectFailure.cause(e, InterruptedException.class).isPresent()
                || ConnectFailure.cause(e, ClosedByInterruptException.class).isPresent()
                || ConnectFailure.cause(e, InterruptedIOException.class)
                        .filter(cause -> !(cause instanceof SocketTimeoutException))
                        .isPresent();
        if (wrapped || Thread.interrupted()) {
            throw new InterruptedException();
        }
    }
}
