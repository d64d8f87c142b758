package dev.quorate.change.runtime.container;

import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.ssh.ForwardedConnection;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.ContainerInspector;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;

/** A loopback port that leads to the client port of a container. Its address is looked up for each connection, as it changes with a restart. */
final class ContainerTunnel implements Tunnels.Tunnel, Closeable {

    private final SshHosts hosts;
    private final SshSettings host;
    private final ContainerName container;
    private final URI listening;
    private final ServerSocket entrance;

    /** @param listening the URL on which etcd listens in the container */
    ContainerTunnel(SshHosts hosts, SshSettings host, ContainerName container, URI listening) throws IOException {
        this.hosts = hosts;
        this.host = host;
        this.container = container;
        this.listening = listening;
        this.entrance = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Daemons.start("tunnel to " + container.name(), this::accept);
    }

    @Override
    public InetSocketAddress entrance() {
        return new InetSocketAddress(entrance.getInetAddress(), entrance.getLocalPort());
    }

    @Override
    public Optional<Failure> problem() {
        try (var _ = open()) {
            return Optional.empty();
        } catch (OperatorException e) {
            return Optional.of(e.failure());
        } catch (IOException e) {
            return Optional.of(new Failure(
                    "the host cannot connect to the container %s: %s".formatted(container.name(), e.getMessage()),
                    "check that etcd listens on 0.0.0.0 in the container, and that sshd has AllowTcpForwarding",
                    ExitCode.BAD_CONNECTION));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private ForwardedConnection open() throws IOException, InterruptedException {
        String address = new ContainerInspector(hosts.host(host))
                .address(container)
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_CONNECTION,
                        "the container " + container.name() + " is not running",
                        "run recover to find out why"));
        return hosts.forward(host, address, listening.getPort());
    }

    private void accept() {
        try {
            while (true) {
                Socket client = entrance.accept();
                Daemons.start("tunnel connection", () -> serve(client));
            }
        } catch (IOException _) {
            // the tunnel was closed
        }
    }

    private void serve(Socket client) {
        try (client;
                ForwardedConnection server = open()) {
            client.setTcpNoDelay(true);
            InputStream requests = client.getInputStream();
            Daemons.start("tunnel requests", () -> copy(requests, server.output(), server));
            copy(server.input(), client.getOutputStream(), client);
        } catch (IOException | OperatorException | InterruptedException _) {
            // the client sees a closed connection, and asks for the problem
        }
    }

    private static void copy(InputStream from, OutputStream to, Closeable target) {
        byte[] buffer = new byte[1 << 15];
        try (target) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                to.write(buffer, 0, count);
                to.flush();
            }
        } catch (IOException _) {
            // one side has closed the connection
        }
    }

    @Override
    public void close() throws IOException {
        entrance.close();
    }
}
