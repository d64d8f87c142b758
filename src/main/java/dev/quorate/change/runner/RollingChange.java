package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepDescription;
import dev.quorate.kernel.plan.StepGate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs the operations of one command so that any console can pause, abort or continue them. The command is recorded on the hosts
 * before its first change. The record is read again before each operation and before each member is restarted: the command stops
 * there if it was paused or aborted, or if another console has taken it over.
 */
public final class RollingChange {
    private final OperationRunner operations;
    private final ChangeOrder order;
    private final String run = UUID.randomUUID().toString();

    /** The members whose hosts have the record of this run. */
    private Set<String> recorded = Set.of();

    /** Whether this run, or one that it continues, may have switched a member. */
    private volatile boolean progressed;

    /** The unfinished operations of other runs that the present operation ends, as the hosts know them. */
    private List<UnfinishedOperation.Kind> ended = List.of();

    public RollingChange(OperationRunner operations, ChangeOrder order) {
        this.operations = operations;
        this.order = order;
    }

    /**
     * Runs the next operation of the command, as {@link OperationRunner#run} does.
     *
     * @param last whether the command is complete after it, so that its record is deleted
     * @return what was done or, in a dry run, would be done
     * @throws OperatorException also if the command must stop, or another one is paused
     */
    public PlanReport run(Invocation invocation, KnownCluster cluster, ClusterOperation operation, boolean last)
            throws Exception {
        if (cluster.isNew() || invocation.dryRun()) {
            return operations.run(RunRequest.of(invocation, cluster, operation));
        }
        ended = new UnfinishedCheck(operation, cluster)
                .ended().stream().map(other -> other.kind().onHosts()).toList();
        PlanReport report = runRecorded(invocation, cluster, operation);
        if (last) {
            operations.access().withRecords(cluster, this::finish);
        }
        return report;
    }

    private PlanReport runRecorded(Invocation invocation, KnownCluster cluster, ClusterOperation operation)
            throws Exception {
        AtomicBoolean begun = new AtomicBoolean();
        LockKind kind = order.resumed() ? LockKind.RESUMED : LockKind.ROLLING;
        try {
            return operations.run(RunRequest.of(invocation, cluster, operation).rolling(kind, context -> {
                begun.set(true);
                return new Gate(invocation, context, operation);
            }));
        } catch (Stop stop) {
            if (stop.failure.refusal() == Refusal.PAUSED) {
                OperationRecorder.pause(cluster.clusterDirectory());
            }
            throw new OperatorException(stop.failure, stop);
        } catch (OperatorException e) {
            if (!recorded.isEmpty()
                    && !begun.get()
                    && e.failure().refusal() == Refusal.NOT_CONFIRMED
                    && operations.access().withRecords(cluster, records -> stop(records, ChangeRecord.State.PAUSED))) {
                invocation.note(
                        ("%s is paused. To continue, run 'cluster resume %2$s'. To cancel the remaining steps, run"
                                        + " 'cluster abort %2$s'.")
                                .formatted(order.title(), cluster.name()));
            }
            withdrawIfUnbegun(cluster);
            throw e;
        }
    }

    /** A restart or a change of version that fails before its first member leaves nothing for a colleague to wait for. */
    private void withdrawIfUnbegun(KnownCluster cluster) throws InterruptedException {
        UnfinishedOperation.Kind kind = order.kind().operation();
        boolean onlySwitches = kind == UnfinishedOperation.Kind.RESTART || kind == UnfinishedOperation.Kind.VERSION;
        if (recorded.isEmpty()
                || progressed
                || !onlySwitches
                || UnfinishedOperations.of(cluster.clusterDirectory()).stream().anyMatch(open -> open.kind() == kind)) {
            return;
        }
        try {
            operations.access().withRecords(cluster, records -> stop(records, ChangeRecord.State.ABORTED));
        } catch (OperatorException e) {
            Tolerated.failure("withdraw the record of " + order.title(), e);
        }
    }

    /** Records that this run has stopped, unless it was aborted or taken over meanwhile. */
    private boolean stop(ChangeRecords records, ChangeRecord.State state) throws InterruptedException {
        Optional<ChangeRecord> own =
                records.open().filter(change -> change.run().equals(run));
        if (own.isPresent()) {
            records.set(own.get(), state);
        }
        return own.isPresent();
    }

    /** A run that had nothing left to do also ends the interrupted one that it repeats or abandons. */
    private boolean finish(ChangeRecords records) throws InterruptedException {
        boolean own = records.read().stream()
                .anyMatch(copy -> recorded.isEmpty()
                        ? copy.order().isSameAs(order) || ends(copy)
                        : copy.run().equals(run));
        if (own) {
            records.delete();
        }
        return own;
    }

    private boolean ends(ChangeRecord other) {
        return ended.contains(other.order().kind().operation());
    }

    /** Decides before each change of one operation whether it may be made. */
    private final class Gate implements StepGate {
        private final Invocation invocation;
        private final OperationContext cluster;
        private final UnfinishedOperation.Kind kind;
        private boolean passed;

        Gate(Invocation invocation, OperationContext cluster, ClusterOperation operation) {
            this.kind = operation
                    .record(cluster.cluster())
                    .map(UnfinishedOperation::kind)
                    .orElse(order.kind().operation());
            this.invocation = invocation;
            this.cluster = cluster;
        }

        @Override
        public synchronized void before(Step step) throws InterruptedException {
            if (!step.changes()) {
                return;
            }
            if (recorded.isEmpty()) {
                claim(records(_ -> true));
            } else if (!passed || step.isPausePoint()) {
                check(step);
            }
            passed = true;
            progressed |= step.isPausePoint();
        }

        private void check(Step next) throws InterruptedException {
            String what = "%s stopped before the step '%s': "
                    .formatted(order.title(), StepDescription.of(next.title()).action(List.of(next.target())));
            List<ChangeRecord> copies;
            try (var _ = ReadScope.afresh(ChangeRecords.class)) { // another console may pause the change at any time
                copies = records(recorded::contains).read();
            }
            if (copies.isEmpty()) {
                throw new Stop(
                        Failure.of(ExitCode.ERROR, what + "another console took it over, or all hosts were rebooted"));
            }
            copies.forEach(copy -> requireRunning(copy, what));
        }

        private ChangeRecords records(Predicate<String> members) {
            List<Node> nodes = OperationContext.nodes(cluster.current()).stream()
                    .filter(node -> members.test(node.name()))
                    .toList();
            return new ChangeRecords(nodes, cluster.tools().here(), cluster.clusterDirectory());
        }

        private void claim(ChangeRecords records) throws InterruptedException {
            String console = records.console();
            records.open().ifPresent(other -> takeOver(other, console));
            recorded =
                    records.write(new ChangeRecord(order, ChangeRecord.State.RUNNING, run, console)).members().stream()
                            .map(Node::name)
                            .collect(Collectors.toSet());
        }

        /**
         * Only the same order continues a change, so that a console that still runs works on the member that this one begins with.
         * One that may still run elsewhere is taken over only on request.
         */
        private void takeOver(ChangeRecord other, String console) {
            boolean same = other.order().isSameAs(order)
                    || (other.order().kind() == order.kind()
                            && (OperationRules.takesAnotherTarget(kind) || ends(other)));
            progressed |= other.order().kind() != ChangeOrder.Kind.UP;
            boolean continues = same && (order.resumed() || !other.mayRunBesides(console));
            if (other.holdsBack(console) && !continues) {
                throw new Stop(other.asUnfinished(cluster.name(), console).refusal());
            }
            if (other.mayRunBesides(console)) {
                invocation.note(
                        "taking over from %s. If that console is still running, it will stop before the next member"
                                .formatted(other.console()));
            }
        }

        /** This machine is no longer the one to finish the change. */
        private void forget() {
            new OperationJournal(cluster.clusterDirectory())
                    .remove(entry -> entry.kind() == order.kind().operation() && OperationRules.abortEnds(entry));
        }

        private void requireRunning(ChangeRecord copy, String what) {
            String name = cluster.name();
            if (!copy.run().equals(run)) {
                forget();
                throw new Stop(Failure.of(ExitCode.ERROR, what + "it was taken over by " + copy.console()));
            }
            switch (copy.state()) {
                case RUNNING -> {}
                case PAUSED ->
                    throw new Stop(new Failure(
                            what + "it was paused by " + copy.console(),
                            "to continue: cluster resume " + name,
                            ExitCode.ERROR,
                            Refusal.PAUSED));
                case ABORTED -> {
                    forget();
                    throw new Stop(new Failure(
                            what + "it was aborted by " + copy.console(),
                            "to see the remaining differences: cluster drift " + name,
                            ExitCode.ERROR));
                }
            }
        }
    }

    /** Ends a plan between two steps, neither of which has failed. */
    private static final class Stop extends RuntimeException {
        private final Failure failure;

        Stop(Failure failure) {
            super(failure.what());
            this.failure = failure;
        }
    }
}
