package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.MemberProcesses;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.StateDirectory;

/**
 * The hosts of clusters whose members run as processes on this machine. Each host is a directory in the home of the
 * cluster.
 *
 * @param others connects to the hosts of all other clusters
 */
public record LocalClusterHosts(StateDirectory home, Sleeper pause, ClusterHosts others) implements ClusterHosts {

    @Override
    public Hosts open(ClusterSpec spec) {
        if (spec.service().onHosts()) {
            return others.open(spec);
        }
        ClusterDirectory cluster = new ClusterDirectory(home.cluster(spec.name()));
        return new Open(spec, new MemberProcesses(cluster.members(), pause));
    }

    private record Open(ClusterSpec spec, MemberProcesses processes) implements Hosts {

        @Override
        public Host of(NodeSpec member) {
            return processes.of(spec, member);
        }

        @Override
        public void close() {}
    }
}
