package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.records.ExistingMembers;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Finds out what an operation would do, on hosts that cannot be changed.
 *
 * @param lock of the change that follows if the operator agrees; empty in a dry run
 * @param copy empty if no operator is shown the plan
 * @param forCommand false if the plan is only shown, and not as the dry run of the command that would run it
 */
record OperationPreview(
        ClusterHosts hosts,
        OperationTools tools,
        SavedConnection saved,
        Optional<LockRequest> lock,
        Optional<CopyCheck> copy,
        boolean forCommand) {

    PlanReport of(KnownCluster cluster, ClusterOperation operation, String timestamp) {
        PlanReport found;
        try {
            found = inspect(cluster, operation, timestamp, ReadOnlyHost::new);
        } catch (OperatorException e) {
            if (lock.isEmpty() || !e.failure().refusal().sparesVolume()) {
                throw e;
            }
            // Without those files, not even the steps are known.
            found = inspect(cluster, operation, timestamp, ReadOnlyHost::beforeChange);
        }
        return found.withHints(UsableHints.of(cluster.spec())::in);
    }

    private PlanReport inspect(
            KnownCluster cluster, ClusterOperation operation, String timestamp, UnaryOperator<Host> view) {
        try (ClusterHosts.Hosts open = hosts.open(cluster.spec());
                CachedClients clients = CachedClients.forDryRun(tools.clients())) {
            Function<NodeSpec, Host> readOnly = member -> view.apply(open.of(member));

            MemberAccess.require(operation, cluster);

            PlanRunner runner = new PlanRunner(tools.clock(), ParallelWork.HOSTS);
            List<NodeLayout> wanted =
                    HostSurvey.except(HostSurvey.spared(open, cluster, operation), cluster.layouts(readOnly));
            HostSurvey reached = HostSurvey.reach(runner, cluster, operation, wanted, PlanListener.NONE);
            lock.ifPresent(request -> request.requireFree(readOnly, reached::isFit));
            copy.ifPresent(check -> {
                check.require(reached.fit());
                ExistingMembers.learn(cluster, reached.fit());
            });
            List<NodeLayout> members = cluster.layouts(readOnly);
            HostSurvey survey = reached.check(runner, operation, members, PlanListener.NONE);
            if (survey.allOut()) {
                return survey.before(PlanReport.NOTHING);
            }
            OperationTools reading =
                    tools.with(ReachedMembers.of(cluster.spec(), clients)).reading();
            var context = new OperationContext(cluster, members, survey.fit(), readOnly, reading, saved, timestamp);
            new UnfinishedCheck(operation, cluster).require(survey.fit(), reading, forCommand);
            return survey.before(runner.preview(plan(operation, context), PlanListener.NONE));
        }
    }

    /** @throws OperatorException if one of {@link ClusterOperation#prerequisites} is refused */
    static void requirePrerequisites(ClusterOperation operation, OperationContext context) {
        try {
            if (new CheckPreconditions(context.name(), List.of(operation.prerequisites(context))).inspect()
                    instanceof StepState.Blocked refusal) {
                throw refusal.failure();
            }
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** The real run makes its plan in the same way. */
    static Plan plan(ClusterOperation operation, OperationContext context) {
        try {
            operation.survey(context);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        return Plan.ofCommand(operation.name(), operation.plan(context)).settledAs(operation.settled());
    }
}
