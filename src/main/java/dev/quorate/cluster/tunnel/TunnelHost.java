package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.remote.ssh.HostPorts;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.session.CommandScope;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The login to a host that carries tunnels. A command waits for it once. After a failure, it is repeated in the background. */
final class TunnelHost {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

    /** A server may ban a client for failed logins, so the pause doubles this many times. */
    private static final int MAX_DOUBLINGS = 6;

    private final HostPorts ports;
    private final Runnable onLogin;
    private @Nullable TunnelTask login;
    private Optional<Failure> earlierFailure = Optional.empty();
    private int retries;
    private volatile boolean asked;

    TunnelHost(HostPorts ports, Runnable onLogin) {
        this.ports = ports;
        this.onLogin = onLogin;
    }

    HostPorts ports() {
        return ports;
    }

    /** Begins a login if one is due, and returns the one that is worth waiting for. */
    synchronized Optional<TunnelTask> logIn() {
        if (ports.isLoggedIn()) {
            return Optional.empty();
        }
        if (login == null || login.succeeded() || login.precedesCommand()) {
            retries = 0;
            login = start(Optional.ofNullable(login));
        } else if (!asked && login.endedBefore(RETRY_PAUSE.multipliedBy(1L << Math.min(retries, MAX_DOUBLINGS)))) {
            retries++;
            login = start(Optional.of(login));
        }
        return awaited();
    }

    /** A running login of the prompt cannot ask for a password, so a command has its own. */
    private TunnelTask start(Optional<TunnelTask> earlier) {
        earlierFailure = earlier.flatMap(TunnelTask::failure);
        asked = false;
        return new TunnelTask(() -> {
            CommandScope.limitQuestions(() -> asked = true);
            ports.logIn();
            onLogin.run();
            return true;
        });
    }

    synchronized Optional<TunnelTask> awaited() {
        return retries == 0 ? Optional.ofNullable(login) : Optional.empty();
    }

    boolean hasAsked() {
        return asked;
    }

    /** @throws OperatorException unless the login has succeeded; begins none */
    void requireLogin() throws InterruptedException {
        TunnelTask.awaitAny(awaited().stream().toList());
        if (!ports.isLoggedIn()) {
            throw new OperatorException(failure());
        }
    }

    private synchronized Failure failure() {
        return Optional.ofNullable(login)
                .flatMap(TunnelTask::failure)
                .or(() -> earlierFailure)
                .orElseGet(() ->
                        new Failure("the SSH connection to its host was lost", Hint.AGAIN, ExitCode.BAD_CONNECTION));
    }

    synchronized void close() {
        if (login != null) {
            login.cancel();
        }
    }
}
