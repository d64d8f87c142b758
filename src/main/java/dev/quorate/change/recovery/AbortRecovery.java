package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.cluster.definition.StartGuard;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.session.health.ClusterProbe;
import dev.quorate.session.health.ClusterState;
import dev.quorate.session.health.ProbeResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives up an unfinished recovery. The old data is put back only if the new cluster cannot have taken a write, and no data of a
 * member is deleted.
 */
public final class AbortRecovery implements ClusterOperation {
    public static final String NAME = "recover abort";

    /** What becomes of the data. */
    private enum Outcome {
        UNTOUCHED("no data has been replaced, and the members that the recovery stopped remain stopped"),
        PUT_BACK("all members have their old data again, and the members that the recovery stopped remain stopped"),
        NEW_DATA(
                "the new cluster keeps the new data, because it may have accepted writes; the old data remains where it was moved"),
        LEFT("each member keeps its current data; old data remains where it was moved");

        private final String text;

        Outcome(String text) {
            this.text = text;
        }
    }

    private final RecoveryRecord record;
    private Outcome outcome = Outcome.LEFT;
    private List<NodeLayout> replaced = List.of();

    /** The members that have been repaired in another way since, so that their old data is out of date. */
    private final Set<String> repaired = new HashSet<>();

    public AbortRecovery(RecoveryRecord record) {
        this.record = record;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isRecovery() {
        return true;
    }

    @Override
    public List<NodeSpec> hosts(ClusterSpec spec) {
        return spec.members().stream()
                .filter(member -> !record.request().without().contains(member.name()))
                .toList();
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return false;
    }

    @Override
    public boolean succeedsWithout(NodeSpec member) {
        return true;
    }

    @Override
    public void survey(OperationContext context) throws InterruptedException {
        List<NodeLayout> withNewData = new ArrayList<>();
        boolean touched = false;
        repaired.clear();
        for (NodeLayout member : context.reached()) {
            RecoveryProgress.OnHost host = RecoveryProgress.OnHost.of(
                    new OwnRecovery(context.clusterDirectory(), record).confirmed(member.node()),
                    record,
                    JoinedMembers.of(context.clusterDirectory()));
            touched |= host.touched();
            if (host.origin() == RecoveryProgress.Origin.OTHER) {
                repaired.add(member.name());
            }
            if (!record.joins(member.name()) && host.hasNewData(record)) {
                withNewData.add(member);
            }
        }
        replaced = List.copyOf(withNewData);
        outcome = outcome(context, touched);
    }

    /** A host that does not answer may have the new data. */
    private Outcome outcome(OperationContext context, boolean touched) throws InterruptedException {
        int members = hosts(context.spec()).size();
        if (record.request().inPlace().isPresent()) {
            return Outcome.LEFT;
        }
        if (replaced.size() >= Quorum.majorityOf(founders(context).size())) {
            return Outcome.NEW_DATA;
        }
        if (context.reached().size() < members) {
            return Outcome.LEFT;
        }
        if (!touched) {
            return Outcome.UNTOUCHED;
        }
        return record.verified() || serves(context) ? Outcome.LEFT : Outcome.PUT_BACK;
    }

    private List<String> founders(OperationContext context) {
        return hosts(context.spec()).stream()
                .map(NodeSpec::name)
                .filter(name -> !record.joins(name))
                .toList();
    }

    /** Then it may have been repaired in another way since. */
    private static boolean serves(OperationContext context) throws InterruptedException {
        if (Node.states(OperationContext.nodes(context.reached())).stream()
                .noneMatch(ServiceStatus.State.RUNNING::equals)) {
            return false;
        }
        try (EtcdClient client = context.etcd(context.reached()).connect()) {
            ProbeResult found = ClusterProbe.probe(client, RunningCluster.PROBE_TIMEOUT);
            return found.refusal().isPresent() || (found instanceof ClusterState state && state.quorum());
        }
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext context) {
        List<StagedData> staged = staged(context);
        var deleted = new DeletedDatabases(staged.stream().map(StagedData::node).toList());
        return Stage.sequence(
                List.of(Stage.parallel(
                                staged.stream()
                                        .filter(data ->
                                                !repaired.contains(data.node().name()))
                                        .toList(),
                                data -> new PutBackData(data, deleted))
                        .onlyIf(outcome == Outcome.PUT_BACK)),
                outcome == Outcome.NEW_DATA
                                && !(record.verified() && record.first().isPresent())
                        ? recordNewCluster(context)
                        : List.of(),
                cleanUp(context));
    }

    /** The stages that end the recovery, and leave the data of every member where it is. */
    List<Stage> cleanUp(OperationContext context) {
        List<StagedData> staged = staged(context);
        return List.of(
                Stage.parallel(staged, data -> new CorrectStartGuard(data.node())),
                Stage.parallel(staged, data -> new RemoveRecoveryFiles(data, true)),
                Stage.oneByOne(
                        journals(context),
                        file -> new KeepRecord(context.tools().here(), "delete record", file, Optional.empty())));
    }

    private List<StagedData> staged(OperationContext context) {
        return context.reached().stream()
                .map(member ->
                        record.staged(new OwnRecovery(context.clusterDirectory(), record).confirmed(member.node())))
                .toList();
    }

    /** Once its files are deleted, the hosts no longer show that they have the new data, so the record says it first. */
    private List<Stage> recordNewCluster(OperationContext context) {
        RecoveryRequest request = record.request();
        var recovery = new Recovery(
                PlanOptions.NONE.asRecovery(),
                request.bump(),
                record.token(),
                request.without(),
                context.tools().clock());
        return List.of(
                Stage.of(context.remember(founders(context))),
                Stage.of(new RecordCluster(
                        context, replaced, recovery.excluded(context).members())),
                Stage.of(record.afterVerification().keep("record new cluster", context)));
    }

    private List<Path> journals(OperationContext context) {
        return Stream.concat(
                        record
                                .request()
                                .inPlace()
                                .flatMap(context.spec()::member)
                                .map(survivor -> RejoinMembers.journal(context.clusterDirectory(), survivor))
                                .stream(),
                        Stream.of(context.clusterDirectory().state(StateFile.RECOVERY)))
                .map(JournalFile::path)
                .toList();
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Disruption("'%s' will be aborted. Afterwards, %s"
                .formatted(record.request().line(), outcome.text));
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (outcome == Outcome.NEW_DATA) {
            cluster.withoutDraft().recordApplied();
            RevisionRecord.write(cluster.clusterDirectory(), 0);
        } else {
            new AppliedJournal(cluster.clusterDirectory()).update(AppliedSettings::abandoned);
        }
        RecoveryRecord.delete(cluster.clusterDirectory());
        invocation.note("the recovery was aborted: " + outcome.text);
        invocation.note("to see what to do next, run 'recover %s'".formatted(cluster.name()));
    }

    /** A drop-in for another directory, as a recovery of an earlier release could write it, would refuse every start. */
    private record CorrectStartGuard(Node node) implements Step {

        @Override
        public StepLabel label() {
            return new StepLabel("correct drop-in", node.name());
        }

        @Override
        public StepState inspect() throws InterruptedException {
            StartGuard guard = new StartGuard(node);
            return node.joined() && guard.isOutdated()
                    ? StepState.needed(
                            "it checks another directory than " + node.logDirectory(),
                            List.of("write " + guard.dropIn()))
                    : StepState.done();
        }

        @Override
        public void apply() throws InterruptedException {
            new StartGuard(node).allowStart();
        }
    }
}
