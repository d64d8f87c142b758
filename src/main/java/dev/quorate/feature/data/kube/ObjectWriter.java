package dev.quorate.feature.data.kube;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.data.kube.RestoredObjects.Entry;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.session.undo.KeyChange;
import dev.quorate.session.undo.KeyRestore;
import dev.quorate.session.undo.UndoJournal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Writes restored objects so that Kubernetes keeps them, and checks that it has.
 *
 * @param unfinished present if an earlier restore has left a controller manager stopped
 */
record ObjectWriter(
        Invocation invocation,
        KeyRestore keys,
        GarbageCollector collector,
        CollectorReset reset,
        Optional<ControllerPause> unfinished) {
    private static final Duration BEFORE_CHECK = Duration.ofSeconds(10);

    /** @param skipped the entries that Kubernetes has changed before they were written */
    record Outcome(List<Entry> skipped, LostObjects lost) {}

    /** Inspects the hosts, if there are any. */
    static ObjectWriter of(Invocation invocation, SharedServices shared, KubeRegistry now) {
        var journal = new UndoJournal(shared.stateDirectory(), shared.sessions(), shared.clock());
        var keys = new KeyRestore(shared.connections(), journal);
        var collector = new GarbageCollector(shared.connections().client(), now, Sleeper.real());
        // Every API server creates this namespace.
        if (now.at(StoredObject.namespacePath("kube-system")).isEmpty()) {
            return new ObjectWriter(
                    invocation, keys, collector, new CollectorReset.WithoutKubernetes(), Optional.empty());
        }
        Optional<ControllerPause> pause = ControllerPause.of(invocation, shared, collector.client(), now.prefix());
        CollectorReset reset = CollectorReset.choose(pause, collector, invocation.get(CollectorReset.RESTARTED));
        return new ObjectWriter(
                invocation,
                keys,
                collector,
                reset,
                pause.filter(found -> !found.managers().stopped().isEmpty()));
    }

    /**
     * Any object that comes back may be an owner, also of objects that its controller has yet to create.
     *
     * @throws OperatorException if the operator would have to act before the question, and is not asked
     */
    void announce(List<Entry> writes) {
        if (unfinished.isPresent()) {
            invocation.note("an earlier restore has left kube-controller-manager stopped; it will be started again");
        }
        if (writes.isEmpty()) {
            return;
        }
        boolean unattended = invocation.assumeYes() || !(invocation.interactive() || invocation.dryRun());
        if (unattended && reset instanceof CollectorReset.ByOperator(String reason)) {
            throw CollectorReset.refusal("Quorate cannot make it forget the deleted owners, because " + reason);
        }
        reset.notice().ifPresent(invocation::note);
    }

    /** Starts what an earlier restore has left stopped. */
    void finishEarlier() throws InterruptedException {
        if (unfinished.isPresent()) {
            unfinished.get().start();
            unfinished.get().awaitStarted();
        }
    }

    Outcome write(List<Entry> writes) throws Exception {
        List<StoredObject> objects = writes.stream().map(Entry::earlier).toList();
        var graph = new OwnerGraph(objects);
        List<KeyChange> changes = inOrder(writes, graph);
        Map<Bytes, Long> revisions = switch (reset) {
            case CollectorReset.WithoutKubernetes _ -> keys.write(invocation, changes);
            case CollectorReset.ByPause(ControllerPause pause) -> writeDuring(pause, changes);
            case CollectorReset.ByLease _ -> writeAfterLease(changes);
            case CollectorReset.ByOperator _, CollectorReset.Restarted _ -> writeAfterRestart(changes);
        };
        Predicate<StoredObject> skipped =
                object -> !revisions.containsKey(object.stored().key());
        return new Outcome(
                writes.stream().filter(entry -> skipped.test(entry.earlier())).toList(),
                LostObjects.among(objects.stream().filter(skipped.negate()).toList(), graph, revisions, newest()));
    }

    /** A namespace that is being deleted comes first, because that stops the deletion. */
    private static List<KeyChange> inOrder(List<Entry> writes, OwnerGraph graph) {
        Map<String, KeyChange> changes = writes.stream()
                .collect(Collectors.toMap(entry -> entry.earlier().path(), Entry::change));
        boolean missing = writes.stream()
                .anyMatch(entry ->
                        entry.earlier().isNamespace() && entry.present().isEmpty());
        List<StoredObject> order = missing ? graph.withNamespaceLast() : graph.inOrder();
        return order.stream().map(object -> changes.get(object.path())).toList();
    }

    private Map<Bytes, Long> writeDuring(ControllerPause pause, List<KeyChange> changes) throws Exception {
        Map<Bytes, Long> revisions = pause.during(() -> keys.write(invocation, changes));
        pause.awaitStarted();
        awaitControllers(true);
        return revisions;
    }

    private Map<Bytes, Long> writeAfterLease(List<KeyChange> changes) throws InterruptedException {
        finishEarlier();
        invocation.note("waiting for the garbage collector");
        if (!collector.forgetOwners()) {
            throw CollectorReset.refusal("it has not deleted the temporary Lease, or you may not create that Lease");
        }
        Map<Bytes, Long> revisions = keys.write(invocation, changes);
        awaitControllers(true);
        return revisions;
    }

    private Map<Bytes, Long> writeAfterRestart(List<KeyChange> changes) throws InterruptedException {
        finishEarlier();
        Map<Bytes, Long> revisions = keys.write(invocation, changes);
        awaitControllers(false);
        return revisions;
    }

    private void awaitControllers(boolean collectorRuns) throws InterruptedException {
        invocation.note("the objects are written; checking in %d s that Kubernetes has kept them"
                .formatted(BEFORE_CHECK.toSeconds()));
        collector.sleeper().sleep(BEFORE_CHECK);
        if (collectorRuns && !collector.catchesUp()) {
            invocation.note(
                    "warning: the garbage collector may still be busy; to check the objects later, run this command with --dry-run");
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
