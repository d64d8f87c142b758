package dev.quorate.cluster.data;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.base.time.DataTime;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One wait for members that must read or receive a whole database before they serve. When the usual timeout has passed, the
 * database is measured, and the wait continues for as long as a database of that size may need.
 */
public final class DatabaseWait {

    private interface Size {
        long bytes() throws InterruptedException;
    }

    private final Polling standard;
    private final Size size;
    private Duration added = Duration.ZERO;

    private DatabaseWait(Polling standard, Size size) {
        this.standard = standard;
        this.size = size;
    }

    /** For members that start: etcd reads every revision to build its index. */
    public static DatabaseWait toLoad(List<Node> nodes, Polling standard) {
        return new DatabaseWait(standard, () -> largestDatabase(nodes));
    }

    /** For a new member, which receives the database of the cluster that {@code client} is connected to, and then loads it. */
    public static DatabaseWait toReceive(EtcdClient client, Polling standard) {
        return new DatabaseWait(standard, () -> 2 * leadersDatabase(client));
    }

    /** Whether {@code condition} held in time. */
    public boolean until(Polling.Condition condition) throws InterruptedException {
        if (standard.until(condition)) {
            return true;
        }
        added = DataTime.of(size.bytes());
        return added.isPositive() && new Polling(standard.pause(), added, standard.interval()).until(condition);
    }

    /** The timeout that {@link #until} has used. */
    public Duration limit() {
        return standard.limit().plus(added);
    }

    private static long largestDatabase(List<Node> nodes) throws InterruptedException {
        long largest = 0;
        for (Node node : nodes) {
            Path database = node.database();
            largest = Math.max(
                    largest, node.files().stat(database).map(FileFacts::size).orElse(0L));
        }
        return largest;
    }

    private static long leadersDatabase(EtcdClient client) throws InterruptedException {
        return ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT) instanceof ClusterState state
                ? state.leader()
                        .flatMap(MemberState::status)
                        .map(EndpointStatus::dbSize)
                        .orElse(0L)
                : 0;
    }
}
