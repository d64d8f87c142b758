package dev.quorate.cluster.hosts;

import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.NodeLayout;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the host of a member answered, or why it did not.
 *
 * @param failure empty if there is a value
 */
public record HostReply<T>(String member, Optional<T> value, Optional<Failure> failure) {

    private static final int HOSTS_AT_ONCE = 16;

    /** Asks the hosts of all members at the same time, in a way that cannot change them. */
    public static <T> List<HostReply<T>> fromAll(
            ClusterHosts hosts, KnownCluster cluster, ParallelWork.Work<NodeLayout, T> question)
            throws InterruptedException {
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec())) {
            return new ParallelWork(HOSTS_AT_ONCE)
                    .all(
                            cluster.layouts(member -> new ReadOnlyHost(open.of(member))),
                            layout -> from(layout, question));
        }
    }

    /** The reply with a part of its value. */
    public <R> HostReply<R> map(Function<T, R> part) {
        return new HostReply<>(member, value.map(part), failure);
    }

    private static <T> HostReply<T> from(NodeLayout layout, ParallelWork.Work<NodeLayout, T> question)
            throws InterruptedException {
        try {
            return new HostReply<>(layout.member().name(), Optional.of(question.on(layout)), Optional.empty());
        } catch (OperatorException e) {
            return new HostReply<>(layout.member().name(), Optional.empty(), Optional.of(e.failure()));
        }
    }
}
