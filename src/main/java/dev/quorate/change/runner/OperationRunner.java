package dev.quorate.change.runner;

import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.session.audit.Auditor;
import java.util.Optional;

/**
 * Runs every change to a cluster, in these phases:
 *
 * <ol>
 *   <li>Ask the hosts how far a switch to TLS is. Name the edits of the cluster file, and the other operations that are
 *       unfinished. A dry run shows the plan, and ends here.
 *   <li>Lock the cluster's directory on this machine. If another console has changed the applied settings meanwhile, begin again.
 *   <li>Show the plan and ask, until the hosts need nothing that was not shown. If they need nothing at all, go to 9.
 *   <li>Connect to the hosts, lock them, and compare their shared record with the copy on this machine.
 *   <li>Refuse if the operation must wait for an unfinished one, or lacks a prerequisite.
 *   <li>Let the operation prepare its files on this machine.
 *   <li>Check the hosts. Stop if a needed one is unfit, and leave the other unfit ones out.
 *   <li>Build the plan again, and run its steps. Compare the data of the members that they have started: see {@link ReturnedData}.
 *   <li>If no host was left out, record that the operation is complete, with the unfinished ones that it ends.
 *       End a recovery that it has overtaken.
 *   <li>Unlock the directory, report the result, write the final shared record, and unlock the hosts.
 * </ol>
 *
 * <p>The order guarantees the following:
 *
 * <ul>
 *   <li>No host is changed before the operator has agreed, and none is locked while the operator reads the plan.
 *   <li>Steps run only under both locks, with a current copy. The checks of the preview are repeated under the locks. Only
 *       fencing goes on without them, because writes are lost while it waits.
 *   <li>An operation is on record before its first change, or the operator is warned. A console may be killed at any time.
 *   <li>Only steps that have a reversal are undone. A failure says which members are down, and the same command continues the operation.
 * </ul>
 */
public final class OperationRunner {

    private final ClusterServices access;
    private final CorruptionRecorder corruption;

    public OperationRunner(
            ClusterHosts hosts,
            OperationTools tools,
            Auditor auditor,
            SavedConnection saved,
            CorruptionRecorder corruption) {
        this.access = new ClusterServices(hosts, tools, auditor, saved);
        this.corruption = corruption;
    }

    /** Short for {@link #run(RunRequest)} with the usual request. */
    public void run(Invocation invocation, KnownCluster cluster, ClusterOperation operation) throws Exception {
        run(RunRequest.of(invocation, cluster, operation));
    }

    /**
     * Returns what was done or, in a dry run, would be done.
     *
     * @throws OperatorException if a step fails or the operator does not agree; also if hosts were left out, after
     *     everything else is done
     */
    public PlanReport run(RunRequest request) throws Exception {
        try (var _ = ReadScope.open()) {
            return runPhases(request);
        }
    }

    private PlanReport runPhases(RunRequest request) throws Exception {
        var run = new OperationRun(request, access, corruption);
        try (run) {
            run.announce();
            if (request.invocation().dryRun()) {
                return run.showDryRun();
            }
            PlanReport report = lockAndChange(request, run);
            return conclude(request, run, report);
        } catch (FailureException e) {
            throw run.explained(e);
        }
    }

    private static PlanReport lockAndChange(RunRequest request, OperationRun run) throws Exception {
        try {
            return run.withDirectoryLocked(() -> change(run));
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.LOCKED || request.operation().recordUse() != RecordUse.FENCE) {
                throw e;
            }
            request.invocation()
                    .note("warning: continuing without the lock: " + e.failure().what());
            return run.withoutLocks();
        }
    }

    private static PlanReport change(OperationRun run) throws InterruptedException {
        Optional<PlanReport> nothingToDo = run.confirm();
        if (nothingToDo.isPresent()) {
            return run.completeWithoutChange(nothingToDo.get());
        }
        HostSurvey reached = run.connectAndLockHosts();
        run.requireNothingToWaitFor(reached);
        run.requirePrerequisites(reached);
        run.begin();
        HostSurvey checked = run.checkHosts(reached);
        PlanReport report = run.complete(run.runSteps(checked));
        run.endOvertakenRecovery(checked);
        return report;
    }

    private PlanReport conclude(RunRequest request, OperationRun run, PlanReport report) throws Exception {
        KnownCluster cluster = run.cluster();

        if (request.caller().isPresent()) {
            run.data().report(request.caller().get()::warned, false);
            return report;
        }
        request.operation().done(request.invocation(), cluster, report);
        run.endReachedChange();
        if (!run.hasLockedHosts()) {
            ShareJournal.run(this, request.invocation(), cluster);
        }
        access.recordRevision(cluster);
        run.data().report(request.invocation()::note, true);
        report.requireClear();
        return report;
    }

    /** For commands that only look at a plan. */
    public OperationPreview preview() {
        return new OperationPreview(access);
    }

    /** For commands that need no plan. */
    public ClusterServices access() {
        return access;
    }
}
