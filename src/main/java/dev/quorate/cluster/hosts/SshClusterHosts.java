package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshHosts;
import dev.quorate.cluster.node.HostSettings;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.function.Supplier;

/**
 * Connects to the hosts of clusters by SSH, with the settings in their cluster files.
 *
 * @param connections the session's SSH connections, created when first used. They outlive a command: hosts stay
 *     connected and keys stay unlocked until their owner closes them
 */
public record SshClusterHosts(Supplier<SshHosts> connections) implements ClusterHosts {

    @Override
    public Hosts open(ClusterSpec spec) {
        return new Open(spec, connections.get());
    }

    private record Open(ClusterSpec spec, SshHosts hosts) implements Hosts {

        @Override
        public Host of(NodeSpec member) {
            return hosts.host(HostSettings.of(spec, member));
        }

        @Override
        public void close() {}
    }
}
