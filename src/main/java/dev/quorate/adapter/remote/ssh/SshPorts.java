package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.connection.channel.OpenFailException;

/** Connects from a host as {@code ssh -L} does, or by a relay if its sshd refuses that. */
final class SshPorts implements HostPorts, AutoCloseable {

    /** A relay may need a login first. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final HostLogin login;
    private final SshSettings settings;
    private final SshConnector connector;
    private volatile Optional<Runner> ofRelay = Optional.empty();
    private boolean shares;
    private volatile boolean forwards = true;
    private volatile boolean inUse;

    @FunctionalInterface
    private interface Opening {
        ForwardedConnection run() throws IOException, InterruptedException;
    }

    SshPorts(HostLogin login, SshSettings settings, SshConnector connector) {
        this.login = login;
        this.settings = settings;
        this.connector = connector;
    }

    @Override
    public boolean isLoggedIn() {
        return login.ifOpen().isPresent();
    }

    @Override
    public Optional<InetSocketAddress> sshd() throws InterruptedException {
        SshHop first = connector.routes().to(settings).getFirst();
        return first.jumpHost() || first.options().enabled("proxycommand").isPresent()
                ? Optional.empty()
                : Optional.of(InetSocketAddress.createUnresolved(first.address(), first.port()));
    }

    @Override
    public void logIn() throws InterruptedException {
        inUse = true;
        login.open(settings);
    }

    boolean areInUse() {
        return inUse;
    }

    /** sshd may allow only one session, so the relay gets a login of its own, unless that would need the operator. */
    private synchronized Runner forRelay(Runner ofCommands) throws InterruptedException {
        if (!shares && ofRelay.filter(Runner::isOpen).isEmpty()) {
            close();
            ofRelay = anotherLogin();
            shares = ofRelay.isEmpty();
        }
        return ofRelay.orElse(ofCommands);
    }

    private static ForwardedConnection relay(Runner runner, String address, int port)
            throws IOException, InterruptedException {
        return runner.connection().relay().open(runner, address, port);
    }

    private Optional<Runner> anotherLogin() throws InterruptedException {
        try {
            return Optional.of(new Runner(connector.connect(settings)));
        } catch (OperatorException e) {
            Tolerated.failure("open another connection to " + settings.name(), e);
            return Optional.empty();
        }
    }

    @Override
    public ForwardedConnection open(String address, int port) throws IOException, InterruptedException {
        Runner runner = login.open(settings).runner();
        inUse = true;
        return inTime(() -> forward(runner, address, port, () -> relay(forRelay(runner), address, port)));
    }

    /** This relay is as short as a command, so it needs no connection of its own. */
    @Override
    public void probe(String address, int port) throws IOException, InterruptedException {
        Runner runner = login.open(settings).runner();
        discard(inTime(() -> forward(runner, address, port, () -> relay(runner, address, port))));
    }

    private ForwardedConnection forward(Runner runner, String address, int port, Opening relay)
            throws IOException, InterruptedException {
        if (forwards) {
            try {
                return runner.connection().forward(address, port);
            } catch (OpenFailException e) {
                // The protocol has one code for all failed connections, and sshd adds the text of errno.
                if (String.valueOf(e.getMessage()).contains("Connection refused")) {
                    throw new ConnectException(e.getMessage());
                }
                forwards = e.getReason() != OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
            } catch (IOException e) {
                Tolerated.failure("forward a port of " + settings.name(), e);
            }
        }
        return relay.run();
    }

    /** Uses a thread that is never interrupted, because that would close the socket of the whole SSH connection. */
    private static ForwardedConnection inTime(Opening opening) throws IOException, InterruptedException {
        var result = new CompletableFuture<ForwardedConnection>();
        Daemons.start("ssh forward", () -> {
            try {
                result.complete(opening.run());
            } catch (IOException
                    | InterruptedException
                    | OperatorException
                    | IllegalStateException e) { // sshj throws the last if the server has gone
                result.completeExceptionally(e);
            }
        });
        ForwardedConnection opened = null;
        try {
            opened = result.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return opened;
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            throw cause instanceof IOException failure ? failure : new IOException(cause.getMessage(), cause);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + TIMEOUT.toSeconds() + " s", e);
        } finally {
            if (opened == null) {
                var _ = result.thenAccept(SshPorts::discard);
            }
        }
    }

    /** Closing waits for the server. */
    private static void discard(ForwardedConnection connection) {
        Daemons.start("ssh close", () -> {
            try {
                connection.close();
            } catch (IOException _) {
                // It has ended with the SSH connection.
            }
        });
    }

    @Override
    public void close() {
        ofRelay.ifPresent(Runner::close);
    }
}
