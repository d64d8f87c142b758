package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;

/** Connects to the hosts of clusters. */
@FunctionalInterface
public interface ClusterHosts {

    /** The hosts of {@code spec}. Each is connected when it is first used. */
    Hosts open(ClusterSpec spec);

    /** Hosts that stay connected at least until this is closed. */
    interface Hosts extends AutoCloseable {

        Host of(NodeSpec member);

        @Override
        void close();
    }
}
