package dev.quorate.change.runner;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.MemberSite;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Gets the {@link ChangeLock} for a line. Members that are processes of this machine need none: they are in the cluster's
 * directory, which has a lock of its own.
 *
 * @param operation its name
 */
record LockRequest(Invocation invocation, KnownCluster cluster, String operation, LockKind kind, OperationTools tools) {

    /** @throws OperatorException if another console holds the lock on the host of one of {@code members} */
    void requireFree(Function<NodeSpec, Host> hosts, Predicate<NodeSpec> members) {
        try (ChangeLock lock = new ChangeLock(cluster.name())) {
            lock.requireFree(locks(hosts, members));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** @throws OperatorException if another console holds the lock on the host of one of {@code members} */
    void take(ChangeLock lock, Function<NodeSpec, Host> hosts, Predicate<NodeSpec> members) {
        try {
            lock.take(locks(hosts, members), invocation::note);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** Whether the hosts of this cluster have a lock at all. */
    boolean isOnHosts(Function<NodeSpec, Host> hosts) {
        MemberSite site = MemberRuntime.of(cluster.spec()).site();
        return cluster.spec().members().stream()
                .map(hosts)
                .anyMatch(host -> site.lockRoot(host).isPresent());
    }

    /** In the order of the members' names, which is the same in every cluster file. */
    private List<HostLock> locks(Function<NodeSpec, Host> hosts, Predicate<NodeSpec> members)
            throws InterruptedException {
        MemberSite site = MemberRuntime.of(cluster.spec()).site();
        List<Map.Entry<Host, Path>> places = cluster.spec().members().stream()
                .filter(members)
                .sorted(Comparator.comparing(NodeSpec::name))
                .map(hosts)
                .flatMap(host -> site.lockRoot(host).map(root -> Map.entry(host, root)).stream())
                .toList();
        if (places.isEmpty()) {
            return List.of();
        }
        LockOwner claim = LockOwner.of(change(), kind, cluster.clusterDirectory(), tools);
        return places.stream()
                .map(place -> new HostLock(
                        place.getKey(),
                        place.getValue(),
                        cluster.spec().service().unit(),
                        claim,
                        ChangeLock.LEASE))
                .toList();
    }

    /** Not the whole line, which may contain secrets. */
    String change() {
        return invocation.command().arguments().contains(MemberChanges.MEMBER)
                ? operation + " " + invocation.get(MemberChanges.MEMBER)
                : operation;
    }
}
