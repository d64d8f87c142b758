package dev.quorate.cluster.data;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.base.time.DataTime;
import dev.quorate.base.time.Polling;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.session.EndpointQuery;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.MemberState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One wait for members that must read or receive a whole database before they serve. When the usual timeout has passed, the
 * database is measured, and the wait continues for as long as a database of that size may need.
 */
public final class DatabaseWait {

    private interface Size {
        long bytes() throws InterruptedException;
    }

    private static final Duration BETWEEN_ENTRIES = Duration.ofSeconds(5);
    private static final Duration TO_COMMIT = Duration.ofSeconds(1);

    private final Polling standard;
    private final Size size;
    private final Optional<EtcdClient> cluster;
    private long lastEntry;
    private Duration added = Duration.ZERO;

    private DatabaseWait(Polling standard, Size size, Optional<EtcdClient> cluster) {
        this.cluster = cluster;
        this.standard = standard;
        this.size = size;
    }

    /** For members that start: etcd reads every revision to build its index. */
    public static DatabaseWait toLoad(List<Node> nodes, Polling standard) {
        return new DatabaseWait(standard, () -> largestDatabase(nodes), Optional.empty());
    }

    /** For members that start, and may have missed so much that the cluster of {@code client} sends them its database. */
    public static DatabaseWait toReturn(List<Node> nodes, EtcdClient client, Polling standard) {
        return new DatabaseWait(standard, () -> largestDatabase(nodes), Optional.of(client));
    }

    /** For a new member, which receives the database of the cluster that {@code client} is connected to, and then loads it. */
    public static DatabaseWait toReceive(EtcdClient client, Polling standard) {
        return new DatabaseWait(standard, () -> 2 * leadersDatabase(client), Optional.of(client));
    }

    /** Whether {@code condition} held in time. */
    public boolean until(Polling.Condition condition) throws InterruptedException {
        lastEntry = standard.pause().nanoTime();
        Polling.Condition check = () -> {
            boolean holds = condition.holds();
            if (!holds && cluster.isPresent()) {
                commitEntryIfDue(cluster.get());
            }
            return holds;
        };
        if (standard.until(check)) {
            return true;
        }
        added = DataTime.of(size.bytes());
        return added.isPositive() && new Polling(standard.pause(), added, standard.interval()).until(check);
    }

    /**
     * etcd counts a received database as applied only with the next entry of the log. Until then, a member that was more than 5,000 entries
     * behind refuses its own announcement with "too many requests", and never serves. An idle cluster needs a request that goes through
     * the log, and listing the alarms changes nothing else.
     */
    private void commitEntryIfDue(EtcdClient client) throws InterruptedException {
        if (standard.pause().nanoTime() - lastEntry >= BETWEEN_ENTRIES.toNanos()) {
            EndpointQuery.untilFirst(
                    client.endpoints(),
                    TO_COMMIT.plus(client.distanceAllowance()),
                    at -> client.at(at).maintenance().alarms());
            lastEntry = standard.pause().nanoTime();
        }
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
