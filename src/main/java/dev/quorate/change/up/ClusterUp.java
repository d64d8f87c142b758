package dev.quorate.change.up;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.change.clients.ClientStages;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.change.membership.JoinStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.OperationRules;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.HostPreparation;
import dev.quorate.change.stages.ObsoleteRules;
import dev.quorate.change.step.host.KeepRecord;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.clients.LimitChange;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.file.ClusterFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes the hosts and the cluster match the cluster file. To create a cluster, all hosts are needed; later, hosts that
 * cannot be worked on are left out.
 *
 * @param added the members that {@code cluster grow} has added to the file
 * @param ending runs when the cluster is up
 * @param editsFile whether the file was changed in memory, and is to be written only when the checks have passed
 */
public record ClusterUp(List<NodeSpec> added, PlanOptions options, Ending ending, boolean editsFile)
        implements ClusterOperation {

    /** An action that follows an operation. */
    @FunctionalInterface
    public interface Ending {
        void of(Invocation invocation, KnownCluster cluster) throws Exception;
    }

    /** Runs nothing afterwards, as for a preview. */
    public ClusterUp(PlanOptions options) {
        this(options, (invocation, cluster) -> {});
    }

    public ClusterUp(PlanOptions options, Ending ending) {
        this(List.of(), options, ending, false);
    }

    public static ClusterUp growing(List<NodeSpec> added, PlanOptions options) {
        return new ClusterUp(added, options, (_, _) -> {}, true);
    }

    public ClusterUp editingFile() {
        return new ClusterUp(added, options, ending, true);
    }

    @Override
    public String name() {
        return added.isEmpty() ? "cluster up" : "cluster grow";
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        cluster.cluster().requireSameTls();
        if (!cluster.reached().stream().map(NodeLayout::member).toList().containsAll(added)) {
            return List.of(); // the host is reported
        }
        Optional<UnfinishedOperation> first = UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                .filter(this::onlyStartsBeside)
                .findFirst();
        if (first.isPresent()) {
            return new StartStoppedMembers(Set.of(), ending).before(first.get(), cluster);
        }
        ClusterStages stages = new ClusterStages(cluster, options);
        return MemberOwner.of(cluster.spec()).allows(OwnerTask.CONFIGURE)
                ? applyFile(cluster, stages)
                : startAsDefined(cluster, stages);
    }

    private List<Stage> applyFile(OperationContext cluster, ClusterStages stages) {
        if (!cluster.clusterDirectory().isAdopted()) {
            cluster.requireClientCertificate();
        }
        HostPreparation preparation = new HostPreparation(cluster, stages);
        return Stage.sequence(
                cluster.inspectedTogether(Stage.sequence(
                        List.of(
                                stages.checkHosts(),
                                CheckPreconditions.of(
                                        cluster.name(),
                                        Stage.sequence(preparation.prerequisites(), JoinStages.edits(cluster))),
                                checkJoin(cluster),
                                FenceMember.reached(cluster),
                                stages.parkLeftovers(),
                                stages.parkFormerData()),
                        preparation.importAuthority(options))),
                preparation.here(),
                List.of(preparation.trialStart()),
                writeFile(cluster, stages),
                preparation.onHosts(),
                List.of(
                        stages.restartSilent().onlyIf(!cluster.cluster().isNew()),
                        stages.startMembers(),
                        moveMembers(cluster, stages)),
                cluster.inspectedTogether(List.of(
                        stages.awaitHealthy(),
                        stages.rememberMembers(),
                        stages.preventEmptyStart()
                                .onlyIf(!cluster.clusterDirectory().isAdopted()),
                        stages.recordCluster()
                                .onlyIf(!cluster.clusterDirectory().isAdopted()),
                        ObsoleteRules.afterEdit(cluster))),
                dropFormerAddresses(cluster),
                stages.joinMembers(),
                List.of(stages.restartOutdated(), stages.writeAndRead()));
    }

    @Override
    public Stage prerequisites(OperationContext cluster) {
        return ClusterStages.needingAuthority(cluster, options, ClusterStages::distributeCertificates)
                .onlyIf(UnfinishedOperations.of(cluster.clusterDirectory()).stream()
                        .noneMatch(this::onlyStartsBeside));
    }

    /** Finds what would keep a member from joining before it is in the file. Once it is, the plan may have to repair the cluster first. */
    private Stage checkJoin(OperationContext cluster) {
        if (added.isEmpty() || cluster.cluster().isNew()) {
            return Stage.NONE;
        }
        ClusterSpec saved = ClusterFile.load(cluster.cluster().document().file());
        RunningCluster running = cluster.etcd(OperationContext.current(cluster.all()));
        return CheckPreconditions.of(
                cluster.name(),
                cluster.joining().stream()
                        .filter(member -> saved.member(member.name()).isEmpty())
                        .map(member -> Stage.of(new JoinStages(member, running, cluster, true).addMember()))
                        .toList());
    }

    private List<Stage> writeFile(OperationContext cluster, ClusterStages stages) {
        if (!editsFile) {
            return List.of();
        }
        return List.of(
                CheckPreconditions.of(cluster.name(), List.of(stages.restartOutdated()))
                        .onlyIf(added.isEmpty()),
                cluster.updateFileToApply());
    }

    private Stage moveMembers(OperationContext cluster, ClusterStages stages) {
        return AddressChange.sinceApplied(cluster.cluster())
                .filter(ClientChange::endsOldAccess)
                .map(change -> ClientStages.beforeLastRemoval(cluster, change, stages.moveMembers()))
                .orElseGet(stages::moveMembers);
    }

    @Override
    public List<EtcdVersion> installs(OperationContext cluster) {
        return options.recovering() ? List.of() : List.of(cluster.spec().etcd().version());
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        return Stream.concat(
                        AddressChange.sinceApplied(cluster.cluster()).stream(), LimitChange.of(cluster.all()).stream())
                .toList();
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return records(cluster).stream().findFirst();
    }

    /** A run that only repairs hosts leaves nothing to continue. */
    @Override
    public List<UnfinishedOperation> records(KnownCluster cluster) {
        if (cluster.isNew()
                || options.recovering()
                || (!editsFile && cluster.applied().towards(cluster.document()).isUniform())) {
            return List.of();
        }
        return added.isEmpty()
                ? List.of(UnfinishedOperation.of(UnfinishedOperation.Kind.SETTINGS, name(), cluster.name()))
                : UnfinishedOperations.growth(added, cluster.name());
    }

    @Override
    public OperationKind kind() {
        if (options.recovering() || options.comparing()) {
            return OperationKind.UNRESTRICTED;
        }
        if (!added.isEmpty()) {
            return OperationKind.GROW;
        }
        return editsFile ? OperationKind.EDIT : OperationKind.UP;
    }

    private boolean onlyStartsBeside(UnfinishedOperation other) {
        return OperationRules.of(kind(), other) == OperationRules.Verdict.ONLY_STARTS_MEMBERS;
    }

    @Override
    public boolean stopsForClients() {
        return true;
    }

    /** Starts the members that are down as their owner has defined them, and lets those join that a recovery has left out. */
    private static List<Stage> startAsDefined(OperationContext cluster, ClusterStages stages) {
        if (cluster.all().stream().anyMatch(layout -> layout.move().isPresent())) {
            MemberOwner.require(OwnerTask.CONFIGURE, cluster.spec());
        }
        return Stage.sequence(
                List.of(
                        stages.checkRecord(),
                        FenceMember.reached(cluster),
                        stages.parkFormerData(),
                        stages.startMembers(),
                        stages.awaitHealthy()),
                stages.joinMembers());
    }

    /**
     * During a change of addresses, certificates contain the former ones too. The move is recorded before they are issued again
     * without them, so that an interrupted run does not put them back. If a host was left out, its member may not have moved.
     */
    private List<Stage> dropFormerAddresses(OperationContext cluster) {
        boolean allReached = cluster.reached().size() == cluster.all().size();
        if (ClusterStages.formerAddresses(cluster).isEmpty() || !allReached) {
            return List.of();
        }
        ClusterStages stages = new ClusterStages(cluster.moved(), options);
        return Stage.sequence(
                List.of(Stage.of(recordApplied(cluster)), stages.issueCertificates()),
                ReplaceCertificates.inTurn(cluster.moved(), stages.distributeCertificates()),
                List.of(stages.recordInstallations()));
    }

    @Override
    public boolean needs(NodeSpec member, KnownCluster cluster) {
        return cluster.isNew() || added.contains(member);
    }

    @Override
    public Optional<Step> check(NodeLayout member, Set<String> unreachable) {
        HostNeeds needs = options.park() ? member.needs().whateverData() : member.needs();
        return Optional.of(member.runtime()
                .isolation()
                .checkHost(member.node(), needs.withoutPortsOf(unreachable), member.move()));
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        return NewClusterSummary.of(known, preview).orElseGet(() -> ClusterOperation.super.summary(known, preview));
    }

    @Override
    public Risk risk(PlanReport preview) {
        return asShown(preview);
    }

    /** The risk of an operation whose plan shows everything it does. */
    public static Risk asShown(PlanReport preview) {
        return preview.obstacles().none()
                ? Risk.Disruption.AS_SHOWN
                : new Risk.Disruption("the hosts will be changed as shown, except for those with the errors above");
    }

    @Override
    public boolean savesFile() {
        return !editsFile;
    }

    @Override
    public void begin(KnownCluster cluster) {

        if (cluster.isNew()) {
            RevisionRecord.write(cluster.clusterDirectory(), 0);
        }
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) throws Exception {
        if (report.obstacles().none()) {
            cluster.recordApplied();
            cluster.clusterDirectory().recordAdoptionVerified();
        }
        if (RevisionRecord.of(cluster.clusterDirectory()).isEmpty()) {
            RevisionRecord.write(cluster.clusterDirectory(), 0);
        }
        ending.of(invocation, cluster);
    }

    /** The step that records the cluster file as the one that the hosts match. */
    private static KeepRecord recordApplied(OperationContext cluster) {
        return new KeepRecord(
                cluster.tools().here(),
                "record new addresses",
                cluster.clusterDirectory().state(StateFile.APPLIED),
                Optional.of(cluster.cluster().document().text()));
    }
}
