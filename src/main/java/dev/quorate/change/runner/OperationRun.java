package dev.quorate.change.runner;

import dev.quorate.adapter.etcd.CachedClients;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Lazy;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.change.clients.RefusalGate;
import dev.quorate.change.identity.IdentityGate;
import dev.quorate.change.journal.StepJournal;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.change.operation.RecordUse;
import dev.quorate.change.recovery.OvertakenRecovery;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.home.UnattendedRepair;
import dev.quorate.cluster.migration.Migration;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.UsableHints;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.kernel.command.CommandRestart;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Plan;
import dev.quorate.kernel.plan.PlanListener;
import dev.quorate.kernel.plan.PlanQuestions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanRunner;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.StepGate;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.TlsSwitch;
import dev.quorate.session.audit.PlanAudit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The phases of one run of an operation, and what they share. {@link OperationRunner} has their order and its reasons. */
final class OperationRun implements AutoCloseable {

    private final RunRequest request;
    private final KnownCluster cluster;
    private final ClusterOperation operation;
    private final ClusterServices access;
    private final OperationTools tools;
    private final String timestamp;
    private final OperatorDialogue operator;
    private final LockRequest lock;
    private final HeldHosts held;
    private final CopyCheck copy;
    private final UnfinishedCheck unfinished;
    private final Optional<TlsSwitch> recordedPhase;
    private final AppliedRecorder applied;
    private final DownMembers down;
    private final Lazy<PlanAudit> audit;
    private final CorruptionRecorder corruption;
    private ReturnedData.Result data = new ReturnedData.Result.Same();

    /** A recovery gives all members the same phase of a switch to TLS, and must not wait for lost hosts to tell theirs. */
    OperationRun(RunRequest given, ClusterServices access, CorruptionRecorder corruption) {
        this.corruption = corruption;
        this.recordedPhase = given.cluster().applied().tlsSwitch();
        this.request = given.operation().isRecovery()
                ? given
                : given.on(access.inActualPhase(given.invocation(), given.cluster()));
        this.cluster = request.cluster();
        this.operation = request.operation();
        this.access = access;
        this.tools = access.tools();
        this.timestamp = tools.timestamp();
        this.operator = new OperatorDialogue(request, access);
        LockKind kind = operation.isRecovery() ? LockKind.RECOVERY : request.lock();
        this.lock = new LockRequest(request.invocation(), cluster, operation.name(), kind, tools);
        this.held = new HeldHosts(access.hosts(), cluster);
        this.copy = access.copyCheck(request.invocation(), cluster, operation.recordUse());
        this.unfinished = new UnfinishedCheck(operation, cluster);
        this.applied = new AppliedRecorder(cluster, operation, request.invocation()::note);
        this.down = new DownMembers(cluster, operation, request.lock());
        this.audit = new Lazy<>(() -> access.auditor().plan(given.cluster().name()));
    }

    void announce() {
        if (!request.talksToOperator()) {
            return;
        }
        if (operation.asks()) {
            PlanConfirmation.requireApprovable(request.invocation().command());
        }
        operator.showLocation();
        operator.showEdits();
        unfinished.mention(request.invocation());
    }

    PlanReport showDryRun() {
        PlanReport found = preview(Optional.empty());
        operator.showDryRun(
                found,
                Stream.concat(SideEffects.ofDraft(cluster).stream(), SideEffects.of(found, unfinished.ended()).stream())
                        .toList());
        return found;
    }

    PlanReport withDirectoryLocked(ClusterLock.Work<PlanReport> phases) throws Exception {
        try (operator) {
            return ClusterLock.during(
                    cluster.clusterDirectory(), operation.name(), subjects(), tools.clock(), afterAnother -> {
                        boolean converted = Migration.convert(cluster.clusterDirectory());
                        // The earlier operations of this command have changed the records too, and it knows of that.
                        if ((afterAnother || converted)
                                && !cluster.applied().hasFilesOf(AppliedSettings.read(cluster.clusterDirectory()))) {
                            request.invocation()
                                    .note(cluster.name() + " was changed since this command began; reading it again");
                            throw new CommandRestart();
                        }
                        return phases.run();
                    });
        }
    }

    private List<String> subjects() {
        return Stream.concat(
                        operation.records(cluster).stream(),
                        operation.isRecovery() && operation.recordUse() != RecordUse.FENCE
                                ? Stream.of(UnfinishedOperations.recovery(cluster.name()))
                                : Stream.empty())
                .map(UnfinishedOperation::key)
                .toList();
    }

    /** Whichever command has given all members the same file has reached the goal of an unfinished {@code cluster up}. */
    void endReachedChange() {
        if (!cluster.applied().isUniform()
                && AppliedSettings.read(cluster.clusterDirectory()).isUniform()) {
            new OperationJournal(cluster.clusterDirectory())
                    .remove(entry -> entry.kind() == UnfinishedOperation.Kind.SETTINGS);
        }
    }

    /** Confirms and runs the steps. The copy, the journal and the shared record are left to the command that has the locks. */
    PlanReport withoutLocks() {
        try (operator) {
            var checks = new OperationPreview.Checks(Optional.empty(), Optional.empty(), unfinished, true);
            Optional<PlanReport> settled =
                    operator.confirm(() -> new OperationPreview(access).of(cluster, operation, timestamp, checks));
            settled.ifPresent(operator::nothingToDo);
            return settled.orElseGet(() -> runSteps(checkHosts(reach(members()))));
        }
    }

    /** Returns the preview if it has found nothing to do. */
    Optional<PlanReport> confirm() {
        return operator.confirm(() -> preview(Optional.of(lock)));
    }

    private PlanReport preview(Optional<LockRequest> wanted) {
        var checks = new OperationPreview.Checks(wanted, Optional.of(copy), unfinished, true);
        return new OperationPreview(access).of(cluster, operation, timestamp, checks);
    }

    PlanReport completeWithoutChange(PlanReport settled) {
        applied.save();
        operation.begin(cluster);
        complete(settled);
        operator.nothingToDo(settled);
        return settled;
    }

    HostSurvey connectAndLockHosts() {
        MemberAccess.require(operation, cluster);
        Set<NodeSpec> spared = HostSurvey.spared(held.hosts(), cluster, operation);
        HostSurvey reached = reach(HostSurvey.except(spared, members()));
        try (var _ = OperationPreview.reads(operation)) {
            held.take(lock, copy, operation, member -> !spared.contains(member) && locks(member, reached));
            copy.learnMembers(reached.fit());
        }
        return reached;
    }

    /** A host that has come back unnoticed would keep the old cluster running beside a recovered one. */
    private HostSurvey reach(List<NodeLayout> members) {
        boolean excludes = operation.isRecovery() || operation.recordUse() == RecordUse.FENCE;
        try (var _ = excludes ? ReadScope.afresh(HostSurvey.class) : ReadScope.open()) {
            return HostSurvey.reach(planRunner(), cluster, operation, members, operator.listener());
        }
    }

    /**
     * An operation on some hosts locks the others too, or two such operations would not meet. A recovery does not wait for hosts
     * that it leaves out.
     */
    private boolean locks(NodeSpec member, HostSurvey reached) {
        return reached.covers(member) ? reached.isFit(member) : !operation.isRecovery();
    }

    /** In the phase of a switch to TLS that the hosts have shown. */
    KnownCluster cluster() {
        return cluster;
    }

    boolean hasLockedHosts() {
        return held.isTaken();
    }

    void requireNothingToWaitFor(HostSurvey reached) {
        UnfinishedCheck underLock = unfinished.afresh();
        underLock.require(reached.fit(), tools, true);
        underLock.ended().forEach(other -> UnattendedRepair.refuse(other.statement() + ", and this step would end it"));
    }

    void requirePrerequisites(HostSurvey reached) throws InterruptedException {
        Stage prerequisites = operation.prerequisites(context(reached, tools));
        if (new CheckPreconditions(cluster.name(), List.of(prerequisites)).inspect()
                instanceof StepState.Blocked refusal) {
            throw refusal.failure();
        }
    }

    void begin() {
        applied.begin(recordedPhase);
        operation.begin(cluster);
    }

    HostSurvey checkHosts(HostSurvey reached) {
        return reached.check(planRunner(), operation, members(), operator.listener())
                .require(member -> operation.needs(member, cluster));
    }

    PlanReport runSteps(HostSurvey checked) {
        try (CachedClients clients = new CachedClients(tools.clients())) {
            OperationContext context = context(checked, tools.with(ReachedMembers.of(cluster.spec(), clients)));
            return checked.before(() -> runPlan(context));
        }
    }

    private PlanReport runPlan(OperationContext context) {
        Plan plan = OperationPreview.plan(operation, context);
        if (removesMember(plan)) {
            held.requireLock();
        }
        PlanListener listener = audit.get().and(operator.listener());
        RefusalGate clients = RefusalGate.of(operation, context, listener);
        OperationRecorder recorder = new OperationRecorder(operation, context, listener::warned);
        operation.clientChanges(context).forEach(change -> change.begin(context.clusterDirectory()));
        var identity = new IdentityGate(context);
        var returned = new ReturnedData(context, corruption, step -> runAside(List.of(Stage.of(step))));
        // The gates that can refuse a step come first, so that nothing is recorded for a step that does not run.
        StepGate gates = held.locking()
                .then(returned)
                .then(identity)
                .then(request.gate().apply(context))
                .then(clients)
                .then(applied)
                .then(recorder)
                .then(held.recording());
        try {
            PlanListener all = recorder.and(applied)
                    .and(identity)
                    .and(returned)
                    .and(request.talksToOperator() ? listener.and(down) : listener);
            PlanReport report = planRunner().run(plan, all, operator.questions(), gates);
            data = returned.compare();
            clients.finish();
            return report;
        } catch (InterruptedException e) {
            throw new Interruption(e);
        } catch (FailureException e) {
            FailureException found =
                    e instanceof OperatorException failure && !e.stoppedByOperator() ? returned.addedTo(failure) : e;
            down.inspect(context.reached());
            FailureException failure = recorder.after(found);
            applied.afterFailure();
            throw failure;
        }
    }

    private static boolean removesMember(Plan plan) {
        return plan.stages().stream()
                .flatMap(stage -> stage.steps().stream())
                .anyMatch(step -> step.unwrapped() instanceof RemoveMember);
    }

    /** Runs steps that no plan can foresee. */
    private void runAside(List<Stage> stages) {
        planRunner()
                .run(Plan.ofCommand(operation.name(), stages), PlanListener.NONE, PlanQuestions.NONE, held.locking());
    }

    /** The operation is complete whatever happens here. If the recovery stays on record, {@code recover} says how to abort it. */
    void endOvertakenRecovery(HostSurvey checked) throws InterruptedException {
        if (operation.isRecovery() || operation.access() == MemberAccess.READS || !request.talksToOperator()) {
            return;
        }
        try (var _ = ReadScope.afresh(OvertakenRecovery.class)) {
            Optional<OvertakenRecovery> overtaken = OvertakenRecovery.find(context(checked, tools));
            if (overtaken.isPresent()) {
                runAside(overtaken.get().stages());
                request.invocation().note(overtaken.get().end());
            }
        } catch (OperatorException e) {
            Tolerated.failure("end the interrupted recovery", e);
        }
    }

    /** What is known about the data of the members that the steps have started. */
    ReturnedData.Result data() {
        return data;
    }

    /** A plan that has left a host out is not complete. */
    PlanReport complete(PlanReport report) {
        applied.after(report);
        if (report.obstacles().none()) {
            unfinished.end();
            new StepJournal(cluster.clusterDirectory(), operation.name()).clear();
            held.done();
        }
        return report;
    }

    FailureException explained(FailureException failure) {
        return down.addedTo(operation.explained(cluster, failure)).withHint(UsableHints.of(cluster.spec())::in);
    }

    @Override
    public void close() {
        held.close();
    }

    private OperationContext context(HostSurvey survey, OperationTools used) {
        return new OperationContext(cluster, members(), survey.fit(), this::host, used, access.saved(), timestamp);
    }

    private List<NodeLayout> members() {
        return cluster.layouts(this::host);
    }

    private Host host(NodeSpec member) {
        return audit.get().audited(held.hosts().of(member));
    }

    private PlanRunner planRunner() {
        return new PlanRunner(tools.clock(), ParallelWork.HOSTS);
    }
}
