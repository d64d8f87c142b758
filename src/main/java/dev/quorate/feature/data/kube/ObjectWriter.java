package dev.quorate.feature.data.kube;

import dev.quorate.feature.data.kube.RestoredObjects.Entry;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.undo.KeyChange;
import dev.quorate.session.undo.KeyRestore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes restored objects so that Kubernetes keeps them, and checks that it has. */
record ObjectWriter(Invocation invocation, KeyRestore keys, GarbageCollector collector) {
    private static final Duration BEFORE_CHECK = Duration.ofSeconds(10);

    /** @param skipped the entries that Kubernetes has changed before they were written */
    record Outcome(List<Entry> skipped, LostObjects lost) {}

    /** What the operator must know before the confirmation. */
    Optional<String> notice(List<Entry> writes) {
        if (!needsReset(writes)) {
            return Optional.empty();
        }
        if (collector.isReachable()) {
            return Optional.of(
                    ("Quorate will first create and delete %d temporary Leases in kube-system, so that the garbage"
                                    + " collector of Kubernetes forgets which owners were deleted")
                            .formatted(GarbageCollector.REMEMBERED_OWNERS + 1));
        }
        return Optional.of(
                "warning: restart every kube-controller-manager before you continue. Its garbage collector remembers"
                        + " deleted owners, and can delete restored objects again. Quorate cannot prevent that, because the Leases of"
                        + " kube-system are encrypted or are not in this etcd cluster");
    }

    Outcome write(List<Entry> writes) throws InterruptedException {
        boolean resets = needsReset(writes) && collector.isReachable();
        boolean confirmed = resets && reset();
        Map<String, KeyChange> changes = writes.stream()
                .collect(Collectors.toMap(entry -> entry.earlier().path(), Entry::change));
        List<StoredObject> objects = writes.stream().map(Entry::earlier).toList();
        KeyRestore.Written result = keys.write(
                invocation,
                new OwnerGraph(objects)
                        .inOrder().stream()
                                .map(group -> group.stream()
                                        .map(object -> changes.get(object.path()))
                                        .toList())
                                .toList());
        if (hasKubernetes()) {
            awaitControllers(confirmed);
        }
        Predicate<StoredObject> skipped =
                object -> result.refused().contains(object.stored().key());
        return new Outcome(
                writes.stream().filter(entry -> skipped.test(entry.earlier())).toList(),
                LostObjects.among(objects.stream().filter(skipped.negate()).toList(), result.revision(), newest()));
    }

    /** Any object that comes back may be an owner, also of objects that its controller has yet to create. */
    private boolean needsReset(List<Entry> writes) {
        return !writes.isEmpty() && hasKubernetes();
    }

    /** Every API server creates this namespace. */
    private boolean hasKubernetes() {
        return collector.now().at(StoredObject.namespacePath("kube-system")).isPresent();
    }

    /** A controller manager that is stopped remembers nothing, so the restore goes on without a response. */
    private boolean reset() throws InterruptedException {
        invocation.note("waiting for the garbage collector");
        boolean confirmed = collector.forgetOwners();
        if (!confirmed) {
            invocation.note(
                    "warning: the garbage collector has not responded, and may delete restored objects later. If"
                            + " kube-controller-manager is running, restart it, and then run this command again");
        }
        return confirmed;
    }

    private void awaitControllers(boolean collectorRuns) throws InterruptedException {
        invocation.note("the objects are written; checking in %d s that Kubernetes has kept them"
                .formatted(BEFORE_CHECK.toSeconds()));
        collector.sleeper().sleep(BEFORE_CHECK);
        if (collectorRuns && !collector.catchesUp()) {
            invocation.note(
                    "warning: the garbage collector is still busy; to check the objects later, run this command with --dry-run");
        }
    }

    /** Its reads are linearizable: a member that lags would report objects as gone. */
    private KubeRegistry newest() {
        return new KubeRegistry(
                KeyReader.linearizable(collector.client().keys()),
                collector.now().prefix(),
                0);
    }
}
