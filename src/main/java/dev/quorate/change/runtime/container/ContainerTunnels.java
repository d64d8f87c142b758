package dev.quorate.change.runtime.container;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.Tunnels;
import dev.quorate.adapter.remote.ContainerName;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.spec.ContainerSpec;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The SSH tunnels to members whose containers publish no client port. See {@link ContainerSpec#endpointOf}. */
public final class ContainerTunnels implements Tunnels, AutoCloseable {

    private final Supplier<StateDirectory> home;
    private final Supplier<SshHosts> hosts;
    private final Map<Target, ContainerTunnel> open = new HashMap<>();

    private record Target(SshSettings host, ContainerName container, URI listening) {}

    public ContainerTunnels(Supplier<StateDirectory> home, Supplier<SshHosts> hosts) {
        this.home = home;
        this.hosts = hosts;
    }

    @Override
    public Optional<Tunnel> to(Endpoint endpoint) {
        if (!endpoint.text().contains(ContainerSpec.TUNNEL_DOMAIN)) {
            return Optional.empty();
        }
        ClusterFiles files = new ClusterFiles(home.get().clusters());
        return files.names().stream()
                .filter(name -> endpoint.host().endsWith("." + name + ContainerSpec.TUNNEL_DOMAIN))
                .map(name -> ClusterFile.load(new ClusterDirectory(home.get().cluster(name)).file()))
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
}
