package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ReadOnlyHost;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.clients.RefusalGate;
import dev.quorate.change.journal.ChangeRecords;
import dev.quorate.change.journal.StepJournal;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.stages.TlsProgress;
import dev.quorate.change.view.PlanHash;
import dev.quorate.change.view.PlanView;
import dev.quorate.change.view.ProgressLine;
import dev.quorate.cluster.home.ClientSettings;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.SavedConnection;
import dev.quorate.cluster.hosts.AbsentHost;
import dev.quorate.cluster.hosts.ClusterHosts;
import dev.quorate.cluster.hosts.ClusterHosts.Hosts;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.records.ExistingMembers;
import dev.quorate.cluster.records.SeenRevision;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.shared.HostRecords;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanDetail;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanLog;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.audit.Auditor;
import dev.quorate.session.audit.PlanAudit;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs every change to a cluster in the same way: a dry run, which the operator confirms, then the change itself, with
 * progress. Only one console at a time can change a cluster.
 */
public final class OperationRunner {

    /** Receives the progress and the questions of a running plan. */
    private record Dialogue(PlanListener listener, PlanQuestions questions) {}

    /**
     * What decides whether a plan may start and go on.
     *
     * @param begin runs when the lock is held
     * @param file saves the cluster file
     * @param down inspects the members if the plan fails
     */
    private record Control(
            Optional<LockRequest> lock,
            Optional<CopyCheck> copy,
            HeldHosts held,
            Runnable begin,
            Optional<ClusterFileSaver> file,
            Function<OperationContext, StepGate> gate,
            Optional<DownMembers> down) {
        void take(ClusterOperation operation, Predicate<NodeSpec> members) {
            lock.ifPresent(request -> held.take(request, copy.orElseThrow(), operation, members));
        }

        /** For a plan that takes no lock, and that nothing holds back. */
        static Control none(HeldHosts held) {
            return new Control(
                    Optional.empty(),
                    Optional.empty(),
                    held,
                    () -> {},
                    Optional.empty(),
                    _ -> StepGate.OPEN,
                    Optional.empty());
        }
    }

    private final ClusterHosts hosts;
    private final OperationTools tools;
    private final Auditor auditor;
    private final SavedConnection saved;
    private final CorruptionRecorder corruption;

    public OperationRunner(
            ClusterHosts hosts,
            OperationTools tools,
            Auditor auditor,
            SavedConnection saved,
            CorruptionRecorder corruption) {
        this.hosts = hosts;
        this.tools = tools;
        this.auditor = auditor;
        this.saved = saved;
        this.corruption = corruption;
    }

    /**
     * Runs {@code operation}. {@code --dry-run} only shows the plan, {@code --yes} runs it without asking.
     *
     * @throws OperatorException if a step fails or the operator does not agree; also if hosts were left out, after
     *     everything else is done
     */
    public void run(Invocation invocation, KnownCluster cluster, ClusterOperation operation) throws Exception {
        run(invocation, cluster, operation, LockKind.CHANGE, _ -> StepGate.OPEN);
    }

    /** Runs {@code operation} under the lock of the cluster, without a plan, a question or progress. */
    public void runSilently(Invocation invocation, KnownCluster cluster, ClusterOperation operation) throws Exception {
        LockRequest lock = new LockRequest(invocation, cluster, operation.name(), LockKind.CHANGE, tools);
        Dialogue none = new Dialogue(PlanListener.NONE, PlanQuestions.NONE);
        try (var held = new HeldHosts(hosts, cluster)) {
            var control = new Control(
                    Optional.of(lock),
                    copyCheck(invocation, cluster, operation),
                    held,
                    () -> operation.begin(cluster),
                    Optional.of(new ClusterFileSaver(cluster, operation)),
                    _ -> StepGate.OPEN,
                    Optional.empty());
            ClusterLock.during(
                            cluster.clusterDirectory(),
                            operation.name(),
                            tools.clock(),
                            () -> change(cluster, operation, tools.timestamp(), none, control))
                    .requireClear();
            held.done();
        } catch (FailureException e) {
            throw operation.explained(cluster, e).withHint(UsableHints.of(cluster.spec())::in);
        }
    }

    /** Gives the hosts what a command has changed in the journal outside of a plan. If that fails, the next change does it. */
    public void shareJournal(Invocation invocation, KnownCluster cluster) throws Exception {
        if (invocation.dryRun() || !new LocalCopy(cluster).hasUnsharedChanges()) {
            return;
        }
        try {
            runSilently(
                    invocation, cluster, new ShareJournal(invocation.command().words()));
        } catch (OperatorException e) {
            invocation.note("the shared record on the hosts will be updated with the next change: "
                    + e.failure().what());
        }
    }

    /**
     * For a command that decides by the journal before it has a plan.
     *
     * @param repair see {@link ClusterOperation#isRepair}
     * @throws OperatorException if the copy on this machine is out of date, and was not updated
     */
    public void requireCurrentCopy(Invocation invocation, KnownCluster cluster, boolean repair)
            throws InterruptedException {
        new CopyCheck(invocation, cluster, repair, new CopyCheck.Access(hosts, tools, saved))
                .require(HostRecords.read(hosts, cluster, _ -> true));
    }

    /** See {@code RecordedChange}. */
    public String console(KnownCluster cluster) throws InterruptedException {
        return LockOwner.recorded(tools, cluster.clusterDirectory());
    }

    private Optional<CopyCheck> copyCheck(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        return Optional.of(
                new CopyCheck(invocation, cluster, operation.isRepair(), new CopyCheck.Access(hosts, tools, saved)));
    }

    /** Returns what was done or, in a dry run, would be done. */
    PlanReport run(
            Invocation invocation,
            KnownCluster cluster,
            ClusterOperation operation,
            LockKind kind,
            Function<OperationContext, StepGate> gate)
            throws Exception {
        LockRequest lock = new LockRequest(
                invocation, cluster, operation.name(), operation.isRecovery() ? LockKind.RECOVERY : kind, tools);
        DownMembers down = new DownMembers(cluster, operation, kind);
        try (var held = new HeldHosts(hosts, cluster)) {
            return runOrShow(
                    invocation,
                    cluster,
                    operation,
                    new Control(
                            Optional.of(lock),
                            copyCheck(invocation, cluster, operation),
                            held,
                            () -> operation.begin(cluster),
                            Optional.of(new ClusterFileSaver(cluster, operation)),
                            gate,
                            Optional.of(down)));
        } catch (FailureException e) {
            throw down.addedTo(operation.explained(cluster, e)).withHint(UsableHints.of(cluster.spec())::in);
        }
    }

    private PlanReport runOrShow(
            Invocation invocation, KnownCluster cluster, ClusterOperation operation, Control control) throws Exception {
        if (operation.asks()) {
            PlanConfirmation.requireApprovable(invocation.command());
        }
        MemberRuntime.of(cluster.spec()).site().location(cluster.spec()).ifPresent(invocation::note);
        new UnfinishedCheck(operation, cluster).mention(invocation);
        String timestamp = tools.timestamp();
        if (invocation.dryRun()) {
            return dryRun(invocation, cluster, operation, timestamp);
        }
        PlanReport report = ClusterLock.during(
                cluster.clusterDirectory(),
                operation.name(),
                tools.clock(),
                () -> runAlone(invocation, cluster, operation, timestamp, control));
        if (report.obstacles().none()) {
            new StepJournal(cluster.clusterDirectory(), operation.name()).clear();
            control.held().done();
        }
        ReturnedData returned = ReturnedData.after(report, cluster.clusterDirectory(), corruption, tools.clock());
        operation.done(invocation, cluster, report);
        if (!control.held().isTaken()) {
            shareJournal(invocation, cluster);
        }
        recordRevision(cluster);
        returned.report(invocation::note);
        report.requireClear();
        return report;
    }

    private PlanReport dryRun(
            Invocation invocation, KnownCluster cluster, ClusterOperation operation, String timestamp) {
        PlanReport found = new OperationPreview(
                        hosts, tools, saved, Optional.empty(), copyCheck(invocation, cluster, operation), true)
                .of(cluster, operation, timestamp);
        PlanConfirmation agreement = PlanConfirmation.of(invocation, cluster, operation);
        invocation.dryRunFound(agreement
                .result(found, operation.isRecovery())
                .with(SideEffects.of(found, new UnfinishedCheck(operation, cluster).ended())));
        if (invocation.command().flags().contains(PlanHash.APPROVE)) {
            invocation.print(operation.isRecovery() ? agreement.viewWithLoss(found) : agreement.view(found));
        } else {
            invocation.print(PlanView.of(found, cluster.spec(), detail(invocation, operation)));
        }
        briefing(invocation, cluster, operation).showWith(found);
        HostSurvey.requireClear(invocation, cluster, found);
        return found;
    }

    private PlanReport runAlone(
            Invocation invocation,
            KnownCluster cluster,
            ClusterOperation operation,
            String timestamp,
            Control control) {
        if (operation.isAgreed() || (!operation.asks() && !invocation.given(PlanHash.APPROVE))) {
            return change(
                    cluster,
                    operation,
                    timestamp,
                    new Dialogue(new PlanLog(invocation::note, detail(invocation, operation)), PlanQuestions.NONE),
                    control);
        }
        try (ProgressLine progress = new ProgressLine(invocation, tools.working())) {
            PlanConfirmation agreement = PlanConfirmation.of(invocation, cluster, operation);
            ClientBriefing clients = briefing(invocation, cluster, operation);
            if (agreement.isNeeded()) {
                PlanReport agreed = agreement.on(() -> preview(cluster, operation, timestamp, control), clients::show);
                if (agreed.settled()) {
                    control.file().ifPresent(ClusterFileSaver::save);
                    operation.begin(cluster);
                    new UnfinishedCheck(operation, cluster).end();
                    progress.nothingToDo(agreed);
                    return agreed;
                }
            }
            clients.beforeChange();
            return change(
                    cluster, operation, timestamp, new Dialogue(progress, new OperatorQuestions(invocation)), control);
        }
    }

    private ClientBriefing briefing(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        return new ClientBriefing(invocation, offline(cluster), operation, hosts);
    }

    /**
     * Prints the plan of {@code operation} and its hash, for a command that only shows plans.
     *
     * @param whole whether to show new files in full, and each host separately
     * @throws OperatorException if a host could not be inspected or a step is refused
     */
    public void show(Invocation invocation, KnownCluster cluster, ClusterOperation operation, boolean whole) {
        MemberRuntime.of(cluster.spec()).site().location(cluster.spec()).ifPresent(invocation::note);
        PlanReport found = preview(invocation, cluster, operation);
        Optional<PlanHash> hash =
                PlanConfirmation.of(invocation, cluster, operation).hash(found);
        PlanDetail detail = whole ? PlanDetail.FULL : detail(invocation, operation);
        invocation.print(PlanView.of(found, cluster.spec(), detail).with(hash));
        briefing(invocation, cluster, operation).showWith(found);
        hash.ifPresent(_ -> invocation.note("Pass --approve to the command '" + operation.name() + "'."));
        HostSurvey.requireClear(invocation, cluster, found);
    }

    /** A context for building plans in which no host can be contacted. */
    public OperationContext offline(KnownCluster cluster) {
        Function<NodeSpec, Host> absent = member -> new AbsentHost(
                member.name(),
                Path.of("/"),
                () -> OperatorException.of(
                        ExitCode.BAD_CONNECTION, "the plan depends on the host of " + member.name()));
        List<NodeLayout> members = cluster.layouts(absent);
        return new OperationContext(cluster, members, members, absent, tools.reading(), saved, tools.timestamp());
    }

    private static PlanDetail detail(Invocation invocation, ClusterOperation operation) {
        return operation.detail().orDebug(invocation.debug());
    }

    /** Returns what {@code operation} would do. Changes nothing. */
    public PlanReport preview(KnownCluster cluster, ClusterOperation operation) {
        return new OperationPreview(hosts, tools, saved, Optional.empty(), Optional.empty(), false)
                .of(cluster, operation, tools.timestamp());
    }

    /** Like {@link #preview(KnownCluster, ClusterOperation)}, but refuses a copy that is out of date, as the operation itself would. */
    public PlanReport preview(Invocation invocation, KnownCluster cluster, ClusterOperation operation) {
        return new OperationPreview(
                        hosts, tools, saved, Optional.empty(), copyCheck(invocation, cluster, operation), false)
                .of(cluster, operation, tools.timestamp());
    }

    private PlanReport preview(KnownCluster cluster, ClusterOperation operation, String timestamp, Control control) {
        return new OperationPreview(hosts, tools, saved, control.lock(), control.copy(), true)
                .of(cluster, operation, timestamp);
    }

    /**
     * Runs {@code operation} without asking. Hosts that cannot be worked on are left out if the operation does not need
     * them; the report lists them.
     *
     * @throws OperatorException if a step fails, or if a member was started with old data that differs from the others'
     */
    public PlanReport change(KnownCluster cluster, ClusterOperation operation, PlanListener listener) {
        try (var held = new HeldHosts(hosts, cluster)) {
            PlanReport report = change(
                    cluster,
                    operation,
                    tools.timestamp(),
                    new Dialogue(listener, PlanQuestions.NONE),
                    Control.none(held));
            ReturnedData.after(report, cluster.clusterDirectory(), corruption, tools.clock())
                    .report(listener::warned);
            return report;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    private PlanReport change(
            KnownCluster cluster, ClusterOperation operation, String timestamp, Dialogue operator, Control control) {
        Hosts open = control.held().hosts();
        try (CachedClients clients = new CachedClients(tools.clients())) {
            MemberAccess.require(operation, cluster);
            PlanAudit audit = auditor.plan(cluster.name());
            Function<NodeSpec, Host> audited = member -> audit.audited(open.of(member));
            PlanRunner runner = new PlanRunner(tools.clock(), ParallelWork.HOSTS);
            Set<NodeSpec> spared = HostSurvey.spared(open, cluster, operation);
            HostSurvey reached = HostSurvey.reach(
                    runner,
                    cluster,
                    operation,
                    HostSurvey.except(spared, cluster.layouts(audited)),
                    operator.listener());
            control.take(operation, member -> !spared.contains(member) && locks(member, reached, operation));
            ExistingMembers.learn(cluster, reached.fit());
            new UnfinishedCheck(operation, cluster).require(reached.fit(), tools, true);
            OperationPreview.requirePrerequisites(
                    operation,
                    new OperationContext(
                            cluster, cluster.layouts(audited), reached.fit(), audited, tools, saved, timestamp));
            control.file().ifPresent(ClusterFileSaver::saveIfFirst);
            control.begin().run();
            List<NodeLayout> members = cluster.layouts(audited);
            HostSurvey survey = reached.check(runner, operation, members, operator.listener())
                    .require(member -> operation.needs(member, cluster));
            OperationContext context = new OperationContext(
                    cluster,
                    members,
                    survey.fit(),
                    audited,
                    tools.with(ReachedMembers.of(cluster.spec(), clients)),
                    saved,
                    timestamp);
            PlanReport report = survey.before(
                    () -> runPlan(operation, context, audit.and(operator.listener()), operator.questions(), control));
            control.file().ifPresent(file -> file.after(report));
            return new UnfinishedCheck(operation, cluster).endAfter(report);
        }
    }

    private PlanReport runPlan(
            ClusterOperation operation,
            OperationContext context,
            PlanListener listener,
            PlanQuestions questions,
            Control control) {
        Plan plan = OperationPreview.plan(operation, context);
        RefusalGate clients = RefusalGate.of(operation, context, listener);
        OperationRecorder recorder = new OperationRecorder(operation, context);
        operation.clientChanges(context).forEach(change -> change.begin(context.clusterDirectory()));
        try {
            PlanReport report = new PlanRunner(tools.clock(), ParallelWork.HOSTS)
                    .run(
                            plan,
                            recorder.and(control.down().map(listener::and).orElse(listener)),
                            questions,
                            control.held()
                                    .lock()
                                    .and(control.gate().apply(context))
                                    .then(clients)
                                    .then(step -> control.file().ifPresent(file -> file.before(step)))
                                    .then(recorder)
                                    .then(control.held().recording()));
            clients.finish();
            return report;
        } catch (FailureException e) {
            control.down().ifPresent(down -> down.inspect(context.reached()));
            throw recorder.after(e);
        }
    }

    /**
     * An operation on some hosts locks the others too, or two such operations would not meet. A recovery does not wait for hosts
     * that it leaves out.
     */
    private static boolean locks(NodeSpec member, HostSurvey reached, ClusterOperation operation) {
        return reached.covers(member) ? reached.isFit(member) : !operation.isRecovery();
    }

    /** Works on the records of a rolling change. Takes no lock: the console that runs the change may hold it. */
    public <T> T withRecords(KnownCluster cluster, ParallelWork.Work<ChangeRecords, T> work)
            throws InterruptedException {
        try (Hosts open = hosts.open(cluster.spec())) {
            PlanAudit audit = auditor.plan(cluster.name());
            List<NodeLayout> members = cluster.layouts(member -> audit.audited(open.of(member)));
            return work.on(
                    new ChangeRecords(OperationContext.nodes(members), tools.here(), cluster.clusterDirectory()));
        }
    }

    /** The unfinished operations of {@code cluster}. If the hosts of {@code answering} fail, only those that this machine knows. */
    public List<UnfinishedOperation> unfinished(KnownCluster cluster, List<NodeLayout> answering)
            throws InterruptedException {
        try {
            return UnfinishedCheck.all(cluster, answering, tools.here());
        } catch (OperatorException _) {
            return UnfinishedOperations.of(cluster.clusterDirectory());
        }
    }

    /** {@code cluster} in the phase of its switch to TLS that the hosts show. See {@link TlsProgress}. */
    public KnownCluster inActualPhase(Invocation invocation, KnownCluster cluster) throws InterruptedException {
        if (!cluster.isSwitchingToTls()) {
            return cluster;
        }
        try (Hosts open = hosts.open(cluster.spec())) {
            Function<NodeSpec, Host> readOnly = member -> new ReadOnlyHost(open.of(member));
            List<NodeLayout> members = cluster.layouts(readOnly);
            var context = new OperationContext(
                    cluster, members, members, readOnly, tools.reading(), saved, tools.timestamp());
            new TlsProgress(context).correctRecord().ifPresent(invocation::note);
            return cluster.reread();
        }
    }

    /** Records the cluster's ID and revision, so that a later loss of data is noticed. */
    public void recordRevision(KnownCluster cluster) throws InterruptedException {
        new SeenRevision(cluster.clusterDirectory()).update(tools.clients(), () -> connection(cluster));
    }

    /** How a client on this machine connects to the cluster. */
    public EtcdSettings connection(KnownCluster cluster) {
        EtcdSettings settings =
                ClientSettings.of(cluster.spec(), cluster.clusterDirectory(), cluster.pki(tools.clock()), saved);
        return ReachedMembers.of(cluster.spec(), tools.clients())
                .reachable(saved.login(cluster.name())
                        .map(settings::withCredentials)
                        .orElse(settings));
    }
}
