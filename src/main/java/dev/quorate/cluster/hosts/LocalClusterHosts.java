package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.StateDirectory;
import java.nio.file.Path;

/**
 * The hosts of clusters whose {@link MemberRuntime} provides them itself, such as directories for processes on this machine.
 *
 * @param others connects to the hosts of all other clusters
 */
public record LocalClusterHosts(StateDirectory stateDirectory, Sleeper pause, ClusterHosts others)
        implements ClusterHosts {

    @Override
    public Hosts open(ClusterSpec spec) {
        if (MemberRuntime.of(spec).hasSshHosts()) {
            return others.open(spec);
        }
        ClusterDirectory cluster = new ClusterDirectory(stateDirectory.cluster(spec.name()));
        return new Open(spec, cluster.members(), pause);
    }

    private record Open(ClusterSpec spec, Path directory, Sleeper pause) implements Hosts {

        @Override
        public Host of(NodeSpec member) {
            return MemberRuntime.of(spec)
                    .ownHost(spec, member, directory, pause)
                    .orElseThrow();
        }

        @Override
        public void close() {}
    }
}
