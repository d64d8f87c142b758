package dev.quorate.change.runner;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.ChangeRecord;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * {@code cluster abort}. A rolling change is told to stop through its record on the hosts. No other operation reads that record, so
 * those are abandoned only under the locks, which prove that no console is running them.
 */
public record ChangeAbort(OperationRunner operations, Invocation invocation, KnownCluster cluster) {

    /**
     * Returns false if there is nothing that an abort stops or abandons.
     *
     * @throws OperatorException if an operation is running that cannot be stopped
     */
    public boolean run() throws Exception {
        List<UnfinishedOperation> all = UnfinishedOperations.of(cluster.clusterDirectory());
        Optional<ChangeRecord> rolling = operations.access().withRecords(cluster, ChangeRecords::open);
        List<UnfinishedOperation> others = all.stream()
                .filter(each -> rolling.filter(change -> stops(change, each)).isEmpty())
                .toList();
        others.forEach(ChangeAbort::requireNotRunning);
        List<UnfinishedOperation> abandoned =
                others.stream().filter(OperationRules::abortEnds).toList();
        if (rolling.isEmpty() && abandoned.isEmpty()) {
            return false;
        }
        if (rolling.isPresent()) {
            stop(rolling.get());
        }
        if (!abandoned.isEmpty() && !invocation.dryRun()) {
            abandon(abandoned);
        }
        if (!invocation.dryRun()) {
            new AppliedJournal(cluster.clusterDirectory()).abandonTarget();
        }
        ShareJournal.run(operations, invocation, cluster);
        all.forEach(each -> invocation.note(OperationRules.abortEnds(each) ? abandoned(each) : each.note()));
        return true;
    }

    private static boolean stops(ChangeRecord change, UnfinishedOperation operation) {
        return OperationRules.abortStops(operation)
                && operation.kind().onHosts() == change.order().kind().operation();
    }

    private static void requireNotRunning(UnfinishedOperation operation) {
        if (operation.progress().state() == UnfinishedOperation.State.RUNNING) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s is running now, and 'cluster abort' cannot stop it".formatted(operation.name()),
                    "press Ctrl-C in its console, or use 'stop' if it is a job; 'status' then shows how to continue or abandon it");
        }
    }

    private void stop(ChangeRecord change) throws InterruptedException {
        if (!invocation.dryRun()) {
            operations.access().withRecords(cluster, records -> {
                records.set(change, ChangeRecord.State.ABORTED);
                return change;
            });
            new OperationJournal(cluster.clusterDirectory())
                    .remove(each -> stops(change, each) && OperationRules.abortEnds(each));
        }
        describe(change.order());
    }

    private void abandon(List<UnfinishedOperation> chosen) throws Exception {
        try {
            operations.run(
                    RunRequest.of(invocation, cluster, new Abandonment(chosen)).reportingTo(PlanListener.NONE));
        } catch (OperatorException e) {
            String names = chosen.stream().map(UnfinishedOperation::name).collect(Collectors.joining(", "));
            throw e.at("cannot abandon " + names);
        }
    }

    private String abandoned(UnfinishedOperation operation) {
        return "%s %s abandoned. Nothing is undone; run 'cluster drift' to see how the hosts differ from the cluster file"
                .formatted(operation.name(), invocation.dryRun() ? "would be" : "is");
    }

    private void describe(ChangeOrder order) {
        invocation.note(order.title() + (invocation.dryRun() ? " would" : " will") + " stop before the next member");
        invocation.note(
                switch (order.kind()) {
                    case RESTART -> "the next 'cluster restart' will restart all members again";
                    case UP -> "to roll back, undo the changes in the cluster file and run 'cluster up'";
                    case UPGRADE ->
                        "run 'status' to see the version of each member; to roll back, run: cluster downgrade VERSION";
                    case DOWNGRADE ->
                        "run 'status' to see the version of each member; to roll back, run 'downgrade cancel' and"
                                + " then 'cluster upgrade VERSION'";
                    case ROTATE_CA -> "members may trust both CAs until you complete the rotation with 'pki rotate-ca'";
                });
    }

    /** Has no steps. The runner ends what the row {@link OperationKind#ABORT} says. */
    private record Abandonment(List<UnfinishedOperation> chosen) implements ClusterOperation {

        @Override
        public String name() {
            return "cluster abort";
        }

        @Override
        public OperationKind kind() {
            return OperationKind.ABORT;
        }

        /** An operation that was still running when the journal was read may have gone further since. */
        @Override
        public void begin(KnownCluster known) {
            if (!UnfinishedOperations.of(known.clusterDirectory()).containsAll(chosen)) {
                throw new CommandRestart();
            }
        }

        @Override
        public List<Stage> plan(OperationContext context) {
            return List.of();
        }

        /** No host is inspected, but all that answer are locked. */
        @Override
        public List<NodeSpec> hosts(ClusterSpec spec) {
            return List.of();
        }

        @Override
        public MemberAccess access() {
            return MemberAccess.READS;
        }

        @Override
        public boolean isRepair() {
            return true;
        }

        @Override
        public Risk risk(PlanReport preview) {
            return Risk.Disruption.AS_SHOWN;
        }
    }
}
