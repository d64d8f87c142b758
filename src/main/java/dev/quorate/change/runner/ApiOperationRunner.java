package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.ApiOperation;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.view.OwnNames;
import dev.quorate.change.view.PlanHeading;
import dev.quorate.change.view.ProgressLine;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.OwnEndpoints;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepOutcome;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterFiles;
import dev.quorate.session.Connections;
import dev.quorate.session.Session;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.health.ClusterState;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs changes that need only the endpoints of the session's cluster. Dry run, confirmation and progress work as in
 * {@link OperationRunner}. If the cluster has a cluster file, they take the {@link ChangeLock} on those of its hosts that can be
 * reached; while etcd has an alarm, as a recovery.
 */
public final class ApiOperationRunner {

    private static final Hint WITHOUT_HOSTS = Hint.fix(
            "if you are sure that nobody else changes the cluster, run the command from a shell with --endpoints and its TLS options, and without --context");

    private final Sessions sessions;
    private final Connections connections;
    private final StateDirectory stateDirectory;
    private final OperationTools tools;
    private final Auditor auditor;
    private final ClusterHosts hosts;

    /** Where the clusters are kept that this console knows, and how it connects to their hosts. */
    public record Clusters(StateDirectory stateDirectory, ClusterHosts hosts) {}

    public ApiOperationRunner(
            Sessions sessions, Connections connections, Clusters clusters, OperationTools tools, Auditor auditor) {
        this.sessions = sessions;
        this.connections = connections;
        this.stateDirectory = clusters.stateDirectory();
        this.hosts = clusters.hosts();
        this.tools = tools;
        this.auditor = auditor;
    }

    /**
     * Runs {@code operation}. {@code --dry-run} only shows the plan, {@code --yes} runs it without asking.
     *
     * @return what was done or, in a dry run, would be done
     * @throws OperatorException if something is in the way, a step fails, or the operator does not
     *     agree
     */
    public PlanReport run(Invocation invocation, ApiOperation operation) throws Exception {
        return run(invocation, operation, connections.settings());
    }

    /** Like {@link #run(Invocation, ApiOperation)}, for an operation that must not use all endpoints of the session. */
    public PlanReport run(Invocation invocation, ApiOperation operation, EtcdSettings settings) throws Exception {
        PlanConfirmation.requireApprovable(invocation.command());
        try (CachedClients clients = new CachedClients(tools.clients())) {
            Session session = sessions.current();
            Optional<KnownCluster> known = session.cluster().flatMap(this::known);
            known.map(KnownCluster::spec)
                    .flatMap(spec -> MemberRuntime.of(spec).site().location(spec))
                    .ifPresent(invocation::note);
            RunningCluster cluster = new RunningCluster(session.shownName(), clients, settings, tools.polling());
            ClusterState state = cluster.probe();
            Supplier<Plan> plan = () -> Plan.ofCommand(operation.name(), operation.plan(cluster, state));
            var display = new PlanDisplay(
                    invocation,
                    PlanHeading.of(operation.name(), session.shownName(), state),
                    operation::summary,
                    List::of);
            PlanConfirmation agreement = new PlanConfirmation(
                    display, OwnNames.NONE, Long.toHexString(state.clusterId()), operation::risk, _ -> true);
            if (invocation.dryRun()) {
                PlanReport report = preview(plan.get());
                invocation.dryRunFound(agreement.result(report, false));
                agreement.print(agreement.view(report));
                report.requireClearAsShown();
                return report;
            }
            OwnEndpoints.inUse(stateDirectory, sessions)
                    .filter(own -> own.include(state))
                    .ifPresent(own -> new SeenRevision(own.directory()).raiseTo(state));
            LockKind kind = state.alarms().isEmpty() ? LockKind.CHANGE : LockKind.RECOVERY;
            Optional<LockRequest> lock =
                    known.map(found -> new LockRequest(invocation, found, operation.name(), kind, tools));
            return ClusterLock.during(
                    clusterDirectory(session.cluster(), state),
                    operation.name(),
                    tools.clock(),
                    () -> runAlone(agreement, plan, lock, operation));
        }
    }

    /**
     * The directory with the lock. A cluster with a name uses the same one as {@link OperationRunner}, so that only one
     * operation changes it at a time.
     */
    private ClusterDirectory clusterDirectory(Optional<String> name, ClusterState state) {
        return new ClusterDirectory(
                name.map(stateDirectory::cluster).orElseGet(() -> stateDirectory.seen(state.clusterId())));
    }

    /** Empty if there is no cluster file that can be used: these operations must work without one. */
    private Optional<KnownCluster> known(String name) {
        ClusterFiles files = new ClusterFiles(stateDirectory.clusters());
        try {
            return files.has(name)
                    ? Optional.of(KnownCluster.withoutDraft(files.of(name), stateDirectory))
                    : Optional.empty();
        } catch (OperatorException e) {
            Tolerated.failure("read the cluster file", e);
            return Optional.empty();
        }
    }

    private PlanReport runAlone(
            PlanConfirmation agreement, Supplier<Plan> plan, Optional<LockRequest> lock, ApiOperation operation) {
        Invocation invocation = agreement.invocation();
        try (var progress = new ProgressLine(invocation, tools.working(), operation.hasVerdict())) {
            if (agreement.isNeeded()) {
                PlanReport agreed = agreement.on(() -> preview(plan.get()), progress);
                if (agreed.settled()) {
                    tellWhy(invocation, agreed);
                    return agreed;
                }
            } else {
                agreement.display().announce();
            }
            return lockAndChange(plan, lock, progress.and(operation.listener(invocation)));
        }
    }

    private PlanReport lockAndChange(Supplier<Plan> plan, Optional<LockRequest> lock, PlanListener own) {
        if (lock.isEmpty()) {
            return change(plan.get(), StepGate.OPEN, own);
        }
        ClusterSpec spec = lock.get().cluster().spec();
        try (Hosts open = hosts.open(spec);
                ChangeLock held = new ChangeLock(spec.name(), WITHOUT_HOSTS)) {
            lock.get().take(held, open::of, _ -> true);
            return change(plan.get(), held, own);
        }
    }

    private PlanReport change(Plan plan, StepGate gate, PlanListener own) {
        PlanListener listener = auditor.plan(sessions.current().shownName()).and(own);
        return runner().run(plan, listener, PlanQuestions.NONE, gate);
    }

    private static void tellWhy(Invocation invocation, PlanReport settled) {
        for (StepOutcome outcome : settled.outcomes()) {
            if (outcome.before() instanceof StepState.Done done) {
                invocation.note(outcome.step().target() + ": " + done.found());
            }
        }
        invocation.note(settled.plan().name() + ": nothing to do");
    }

    public OperationTools tools() {
        return tools;
    }

    private PlanReport preview(Plan plan) {
        return runner().preview(plan, PlanListener.NONE);
    }

    private PlanRunner runner() {
        return new PlanRunner(tools.clock(), ParallelWork.HOSTS);
    }
}
