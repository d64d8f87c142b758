package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Finds out what an operation would do, on hosts that cannot be changed. */
public record OperationPreview(ClusterServices access) {

    /**
     * What the preview checks besides the plan.
     *
     * @param lock of the change that follows if the operator agrees; empty in a dry run
     * @param copy empty if no operator is shown the plan
     * @param forCommand false if the plan is only shown, and not as the dry run of the command that would run it
     */
    record Checks(
            Optional<LockRequest> lock, Optional<CopyCheck> copy, UnfinishedCheck unfinished, boolean forCommand) {}

    /** Returns what {@code operation} would do. */
    public PlanReport of(KnownCluster cluster, ClusterOperation operation) {
        return onlyShown(cluster, operation, Optional.empty());
    }

    /** Like {@link #of(KnownCluster, ClusterOperation)}, but refuses a copy that is out of date, as the operation itself would. */
    public PlanReport of(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        return withCurrentCopy(invocation, access.inActualPhase(invocation, cluster), operation);
    }

    private PlanReport withCurrentCopy(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        CopyCheck check = access.copyCheck(invocation, cluster, operation.recordUse());
        return onlyShown(
                cluster,
                operation,
                Optional.of(invocation.command().effect() == Effect.READS ? check.forPreview() : check));
    }

    /**
     * Prints the plan of {@code operation} and its hash, for a command that only shows plans.
     *
     * @param whole whether to show new files in full, and each host separately
     * @throws OperatorException if a host could not be inspected or a step is refused
     */
    public void show(Invocation invocation, KnownCluster cluster, ClusterOperation operation, boolean whole) {
        KnownCluster actual = access.inActualPhase(invocation, cluster);
        try (var operator = new OperatorDialogue(RunRequest.of(invocation, actual, operation), access)) {
            operator.showLocation();
            operator.showPlan(withCurrentCopy(invocation, actual, operation), whole);
        }
    }

    private PlanReport onlyShown(KnownCluster cluster, ClusterOperation operation, Optional<CopyCheck> copy) {
        var checks = new Checks(Optional.empty(), copy, new UnfinishedCheck(operation, cluster), false);
        return of(cluster, operation, access.tools().timestamp(), checks);
    }

    PlanReport of(KnownCluster cluster, ClusterOperation operation, String timestamp, Checks checks) {
        PlanReport found;
        try {
            found = inspect(cluster, operation, timestamp, checks, ReadOnlyHost::new);
        } catch (OperatorException e) {
            if (checks.lock().isEmpty() || !e.failure().refusal().sparesVolume()) {
                throw e;
            }
            // Without those files, not even the steps are known.
            found = inspect(cluster, operation, timestamp, checks, ReadOnlyHost::beforeChange);
        }
        return found.withHints(UsableHints.of(cluster.spec())::in);
    }

    private PlanReport inspect(
            KnownCluster cluster,
            ClusterOperation operation,
            String timestamp,
            Checks checks,
            UnaryOperator<Host> view) {
        OperationTools tools = access.tools();
        try (var _ = reads(operation);
                ClusterHosts.Hosts open = access.hosts().open(cluster.spec());
                CachedClients clients = CachedClients.forDryRun(tools.clients())) {
            Function<NodeSpec, Host> readOnly = member -> view.apply(open.of(member));

            MemberAccess.require(operation, cluster);

            PlanRunner runner = new PlanRunner(tools.clock(), ParallelWork.HOSTS);
            List<NodeLayout> wanted =
                    HostSurvey.except(HostSurvey.spared(open, cluster, operation), cluster.layouts(readOnly));
            HostSurvey reached = HostSurvey.reach(runner, cluster, operation, wanted, PlanListener.NONE);
            checks.lock().ifPresent(request -> request.requireFree(readOnly, reached::isFit));
            checks.copy().ifPresent(check -> {
                check.require(reached.fit());
                check.learnMembers(reached.fit());
            });
            List<NodeLayout> members = cluster.layouts(readOnly);
            HostSurvey survey = reached.check(runner, operation, members, PlanListener.NONE);
            if (survey.allOut()) {
                return survey.before(PlanReport.NOTHING);
            }
            OperationTools reading =
                    tools.with(ReachedMembers.of(cluster.spec(), clients)).reading();
            var context =
                    new OperationContext(cluster, members, survey.fit(), readOnly, reading, access.saved(), timestamp);
            checks.unfinished().require(survey.fit(), reading, checks.forCommand());
            return survey.before(runner.preview(plan(operation, context), PlanListener.NONE));
        }
    }

    /** What the preview has read is read again in one request after the answer, and once more under the lock. */
    static ReadScope reads(ClusterOperation operation) {
        return ReadScope.about(operation.name());
    }

    /** The real run makes its plan in the same way. */
    static Plan plan(ClusterOperation operation, OperationContext context) {
        try {
            operation.survey(context);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        return Plan.ofCommand(operation.name(), operation.plan(context))
                .settledAs(operation.settled())
                .as(operation.part());
    }
}
