package dev.quorate.change.step.member;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The databases that were deleted or replaced under the members of one outage. Each is lost when its etcd exits, and may be the newest
 * copy of the data. The stops share this object, so that none goes ahead before all are copied.
 */
public final class DeletedDatabases {

    private static final ShellScript COPY = ShellScript.file("copy-deleted-database", "copy the deleted database");
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final List<Node> members;
    private final ReentrantLock copying = new ReentrantLock();
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private boolean kept;
    private @Nullable OperatorException failure;

    private record Deleted(Node node, String descriptor) {

        Path copy() {
            return node.database().resolveSibling("db.deleted");
        }
    }

    public DeletedDatabases(List<Node> members) {
        this.members = List.copyOf(members);
    }

    /** Whether a stop has found the database of {@code node} among them. */
    public boolean include(Node node) {
        return found.contains(node.name());
    }

    /** Copies them into their data directories, once. Later steps move them aside like any other data. */
    void keep() throws InterruptedException {
        copying.lockInterruptibly();
        try {
            if (failure != null) {
                throw failure;
            }
            if (!kept) {
                copyAll();
                kept = true;
            }
        } catch (OperatorException e) {
            failure = e;
            throw e;
        } finally {
            copying.unlock();
        }
    }

    /** After a failure, etcd goes on writing, so no copy may pass for its database. */
    private void copyAll() throws InterruptedException {
        List<Deleted> all = ParallelWork.onHosts(members, node -> find(node, node.status())).stream()
                .flatMap(Optional::stream)
                .toList();
        all.forEach(each -> found.add(each.node().name()));
        ParallelWork.onHosts(all, DeletedDatabases::copy);
        for (Deleted each : all) {
            Node node = each.node();
            if (!node.files().exists(node.database())) {
                node.files().rename(each.copy(), node.database());
            }
        }
    }

    /** What a stop has to do first; empty if nothing. */
    static Optional<StepState> inspect(Node node, ServiceStatus status) throws InterruptedException {
        Optional<Deleted> found = find(node, status);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(StepState.needed(
                node.files().exists(node.database())
                        ? "running; its database file was replaced, and the original is only kept as "
                                + found.get().copy()
                        : "running; its deleted database is copied back first"));
    }

    /** The process in the pod of a StatefulSet is not visible. */
    private static Optional<Deleted> find(Node node, ServiceStatus status) throws InterruptedException {
        if (status.process().filter(process -> process.pid() > 0).isEmpty()) {
            return Optional.empty();
        }
        OpenFiles open = OpenFiles.of(node, status);
        if (open.areUnknown() && !node.files().exists(node.database())) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "no member was stopped, because %s is running without its database file, and Quorate has no permission to list its open files"
                            .formatted(node.name()),
                    "log in as root or as a user with sudo, or stop that member first");
        }
        return open.deletedDatabase().map(descriptor -> new Deleted(node, descriptor));
    }

    private static Path copy(Deleted database) throws InterruptedException {
        CommandResult result = database.node()
                .run(COPY.changes(database.descriptor(), database.copy()).within(TIMEOUT));
        if (!result.succeeded()) {
            throw OperatorException.of(
                    ExitCode.IO,
                    "no member was stopped, because the database of %s was deleted and could not be copied: %s"
                            .formatted(
                                    database.node().name(),
                                    result.errorText().lines().findFirst().orElse("the copy was interrupted")),
                    "copy %s on its host to another disk at once if you need it, and stop etcd there"
                            .formatted(database.descriptor()));
        }
        return database.copy();
    }
}
