package dev.quorate.adapter.remote.ssh;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Carries TCP connections for a login whose sshd does not forward ports.
 *
 * <p>They all share one session, because sshd may allow only two, and another login may need another code.
 */
final class PortRelay {

    private @Nullable RelaySession session;

    /** @param runner starts the session if none is open */
    ForwardedConnection open(Runner runner, String address, int port) throws IOException, InterruptedException {
        return add(runner).connect(address, port);
    }

    private synchronized RelayedConnection add(Runner runner) throws IOException, InterruptedException {
        Optional<RelayedConnection> added = Optional.ofNullable(session).flatMap(RelaySession::add);
        if (added.isPresent()) {
            return added.get();
        }
        session = RelaySession.start(runner);
        return session.add().orElseThrow(RelaySession::exited);
    }
}
