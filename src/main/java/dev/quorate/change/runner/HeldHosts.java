package dev.quorate.change.runner;

import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.failure.Interruption;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.model.spec.NodeSpec;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The hosts of a cluster with their lock, for one operation. They are held until the operation has written its last local file, so that the
 * next console finds the final record.
 */
final class HeldHosts implements AutoCloseable {

    private final Lazy<ClusterHosts.Hosts> open;
    private final ChangeLock lock;
    private Optional<RecordWriter> record = Optional.empty();
    private boolean lockable;
    private boolean done;

    HeldHosts(ClusterHosts hosts, KnownCluster cluster) {
        this.open = new Lazy<>(() -> hosts.open(cluster.spec()));
        this.lock = new ChangeLock(cluster.name());
    }

    ClusterHosts.Hosts hosts() {
        return open.get();
    }

    /** Stops the steps if the lock was taken, and is lost. */
    StepGate locking() {
        return isTaken() ? lock : StepGate.OPEN;
    }

    /**
     * Locks the hosts of {@code members}, and compares their record with the copy on this machine.
     *
     * @throws OperatorException if another console holds the lock, or the copy is out of date
     */
    void take(LockRequest request, CopyCheck check, ClusterOperation operation, Predicate<NodeSpec> members) {
        request.take(lock, hosts()::of, members);
        lockable = request.isOnHosts(hosts()::of);
        CopyComparison found = check.require(request.cluster().layouts(hosts()::of).stream()
                .filter(layout -> members.test(layout.member()) && !lock.isUnreachable(layout.host()))
                .toList());
        try {
            record = Optional.of(new RecordWriter(found, operation, request));
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** For a plan that changes the cluster even if it has no host to work on. */
    void requireLock() {
        if (isTaken() && lockable && !lock.isHeld()) {
            throw lock.notLocked();
        }
    }

    boolean isTaken() {
        return record.isPresent();
    }

    /** Writes the record before the steps that pass it. */
    StepGate recording() {
        return record.isPresent() ? record.get() : StepGate.OPEN;
    }

    /** Called when the plan is complete on all hosts. */
    void done() {
        done = true;
    }

    /** Also records the end after Ctrl-C. The record belongs to another console if that has taken the lock over. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        try (lock) {
            if (record.isPresent() && !lock.isTakenOver()) {
                record.get().finish(done);
            }
        } catch (InterruptedException _) {
            interrupted = true;
        } finally {
            open.ifMade(ClusterHosts.Hosts::close);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
