package dev.quorate.cluster.tunnel;

import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.PortState;
import dev.quorate.adapter.remote.ssh.ForwardedConnection;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A port of a member, as its own host reaches it.
 *
 * @param onOpen is told how long each connection took
 */
record HostedPort(TunnelHost host, String address, int number, String serverName, Consumer<Duration> onOpen)
        implements LoopbackTunnel.FarEnd {

    @Override
    public LoopbackTunnel.Link open() throws IOException, InterruptedException {
        host.requireLogin();
        long begun = System.nanoTime();
        ForwardedConnection connection = host.ports().open(address, number);
        onOpen.accept(Duration.ofNanos(System.nanoTime() - begun));
        return new LoopbackTunnel.Link(connection.input(), connection.output(), connection, () -> false);
    }

    /** @throws OperatorException unless the port accepts or refuses a connection */
    PortState state() throws InterruptedException {
        host.logIn();
        host.requireLogin();
        try {
            host.ports().probe(address, number);
            return PortState.OPEN;
        } catch (ConnectException _) {
            return PortState.CLOSED;
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.BAD_CONNECTION,
                    "its host cannot connect to port %d of %s: %s".formatted(number, address, e.getMessage()),
                    "check the address and the firewall on that host, and that the host has bash or allows TCP forwarding",
                    e);
        }
    }

    @Override
    public Optional<Failure> problem() throws InterruptedException {
        try {
            return state() == PortState.OPEN ? Optional.empty() : Optional.of(PortState.refusal());
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        }
    }
}
