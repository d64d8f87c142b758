package dev.quorate.change.runtime.container;

import dev.quorate.adapter.etcd.Endpoint;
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
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.StateDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The SSH tunnels to members whose containers publish no client port. See {@link ContainerSpec#endpointOf}. */
public final class ContainerTunnels implements Tunnels, AutoCloseable {

    private final Supplier<StateDirectory> stateDirectory;
    private final Supplier<SshHosts> hosts;
    private final Map<Target, ContainerTunnel> open = new HashMap<>();

    private record Target(SshSettings host, ContainerName container, URI listening) {}

    public ContainerTunnels(Supplier<StateDirectory> stateDirectory, Supplier<SshHosts> hosts) {
        this.stateDirectory = stateDirectory;
        this.hosts = hosts;
    }

    @Override
    public Optional<Tunnel> to(Endpoint endpoint) {
        if (!endpoint.text().contains(ContainerSpec.TUNNEL_DOMAIN)) {
            return Optional.empty();
        }
        ClusterFiles files = new ClusterFiles(stateDirectory.get().clusters());
        return files.names().stream()
                .filter(name -> endpoint.host().endsWith("." + name + ContainerSpec.TUNNEL_DOMAIN))
                .map(name -> ClusterFile.load(
                        new ClusterDirectory(stateDirectory.get().cluster(name)).file()))
                .flatMap(cluster -> cluster.members().stream()
                        .filter(member ->
                                new MemberUrls(cluster).advertiseClients(member).equals(endpoint.text()))
                        .flatMap(member -> member.container().stream()
                                .map(container -> new Target(
                                        HostSettings.of(cluster, member),
                                        container.id(),
                                        URI.create(ContainerSpec.innerUrl(new NodeSettings(
                                                member.overrides().options())))))))
                .findFirst()
                .map(this::tunnel);
    }

    private synchronized Tunnel tunnel(Target target) {
        return open.computeIfAbsent(target, _ -> {
            try {
                return new ContainerTunnel(hosts.get(), target.host(), target.container(), target.listening());
            } catch (IOException e) {
                throw new OperatorException(
                        Failure.of(ExitCode.IO, "cannot open a local port for an SSH tunnel: " + e.getMessage()), e);
            }
        });
    }

    @Override
    public synchronized void close() {
        for (ContainerTunnel tunnel : open.values()) {
            try {
                tunnel.close();
            } catch (IOException _) {
                // the port is released when the program exits
            }
        }
    }

    /** A loopback port that leads to the client port of a container. Its address is looked up for each connection, as it changes with a restart. */
    private static final class ContainerTunnel implements Tunnels.Tunnel, Closeable {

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
}
