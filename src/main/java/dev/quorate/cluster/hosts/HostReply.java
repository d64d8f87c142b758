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

    /** Asks the hosts of all members at the same time, in a way that cannot change them. */
    public static <T> List<HostReply<T>> fromAll(
            ClusterHosts hosts, KnownCluster cluster, ParallelWork.Work<NodeLayout, T> question)
            throws InterruptedException {
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec())) {
            return ParallelWork.onHosts(
                    cluster.layouts(member -> new ReadOnlyHost(open.of(member))),
                    layout -> of(layout.name(), layout, question));
        }
    }

    /** Whether the host was not asked, because that could have done harm. */
    public boolean spared() {
        return failure.filter(why -> why.refusal().sparesVolume()).isPresent();
    }

    /** Why there is no value; empty if there is one. */
    public String problem() {
        return failure.map(Failure::what).orElse("");
    }

    /** @throws OperatorException if the host did not answer */
    public T orThrow() {
        return value.orElseThrow(() -> new OperatorException(failure.orElseThrow()));
    }

    /** The reply with a part of its value. */
    public <R> HostReply<R> map(Function<T, R> part) {
        return new HostReply<>(member, value.map(part), failure);
    }

    /** Asks one host. */
    public static <H, T> HostReply<T> of(String member, H host, ParallelWork.Work<H, T> question)
            throws InterruptedException {
        try {
            return new HostReply<>(member, Optional.of(question.on(host)), Optional.empty());
        } catch (OperatorException e) {
            return new HostReply<>(member, Optional.empty(), Optional.of(e.failure()));
        }
    }
}
