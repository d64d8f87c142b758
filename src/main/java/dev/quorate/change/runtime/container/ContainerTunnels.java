package dev.quorate.change.runtime.container;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.LoopbackTunnel;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.ssh.ForwardedConnection;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.ContainerInspector;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The SSH tunnels to members whose containers publish no client port. See {@link ContainerSpec#endpointOf}. */
public final class ContainerTunnels implements Tunnels, AutoCloseable {

    private final Supplier<StateDirectory> stateDirectory;
    private final Supplier<SshHosts> hosts;
    private final Map<Target, LoopbackTunnel> open = new HashMap<>();
    private final Map<String, ClusterSpec> opened = new ConcurrentHashMap<>();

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
        return Stream.concat(files.names().stream(), opened.keySet().stream())
                .filter(name -> endpoint.host().endsWith("." + name + ContainerSpec.TUNNEL_DOMAIN))
                .map(name -> files.has(name)
                        ? KnownCluster.withoutDraft(files.of(name), stateDirectory.get())
                                .spec()
                        : Objects.requireNonNull(opened.get(name)))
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

    /** {@code others}, which now also tell the tunnels about clusters that have no saved file. */
    public ClusterHosts following(ClusterHosts others) {
        return spec -> {
            opened.put(spec.name(), spec);
            return others.open(spec);
        };
    }

    private synchronized Tunnel tunnel(Target target) {
        return open.computeIfAbsent(
                target,
                _ -> new LoopbackTunnel(
                        target.container().name(),
                        new ContainerPort(hosts.get(), target.host(), target.container(), target.listening())));
    }

    @Override
    public synchronized void close() {
        open.values().forEach(LoopbackTunnel::close);
    }

    /**
     * The client port of a container. Its address is looked up for each connection, as it changes with a restart.
     *
     * @param listening the URL on which etcd listens in the container
     */
    private record ContainerPort(SshHosts hosts, SshSettings host, ContainerName container, URI listening)
            implements LoopbackTunnel.FarEnd {

        @Override
        public Optional<Failure> problem() throws InterruptedException {
            try {
                open().connection().close();
                return Optional.empty();
            } catch (OperatorException e) {
                return Optional.of(e.failure());
            } catch (IOException e) {
                return Optional.of(new Failure(
                        "the host cannot connect to the container %s: %s".formatted(container.name(), e.getMessage()),
                        "check that etcd listens on 0.0.0.0 in the container",
                        ExitCode.BAD_CONNECTION));
            }
        }

        @Override
        public LoopbackTunnel.Link open() throws IOException, InterruptedException {
            String address = new ContainerInspector(hosts.host(host))
                    .address(container)
                    .orElseThrow(() -> OperatorException.of(
                            ExitCode.BAD_CONNECTION,
                            "the container " + container.name() + " is not running",
                            Hint.diagnose("run recover to find out why")));
            ForwardedConnection connection = hosts.ports(host).open(address, listening.getPort());
            return new LoopbackTunnel.Link(connection.input(), connection.output(), connection, () -> false);
        }
    }
}
