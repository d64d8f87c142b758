package dev.quorate.testing;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets one test class on this machine have sandboxes at a time. A sandbox takes the first ports that are free, so a second one
 * would take those of a first that is stopped or still starting.
 */
public final class SandboxTurn implements BeforeAllCallback, AfterAllCallback {

    /** Listening here is the lock: it holds across users and checkouts, and ends with its process. */
    private static final int LOCK_PORT = 9_978;

    private Optional<ServerSocket> lock = Optional.empty();

    @Override
    public void beforeAll(ExtensionContext context) {
        lock = Waits.await("no other test has a sandbox and listens on port " + LOCK_PORT)
                .atMost(Duration.ofMinutes(15))
                .pollInterval(Duration.ofMillis(250))
                .until(() -> TestPorts.listen("127.0.0.1", LOCK_PORT), Optional::isPresent);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (lock.isPresent()) {
            lock.get().close();
        }
    }
}
