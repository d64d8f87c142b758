package dev.quorate.change.replacement;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adoption.CheckCertificates;
import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.change.membership.JoinStages;
import dev.quorate.change.membership.LeaveStages;
import dev.quorate.change.operation.ClusterOperation;
import dev.quorate.change.operation.MemberAccess;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.operation.OperationKind;
import dev.quorate.change.operation.PlanOptions;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.records.RecordOperation;
import dev.quorate.change.rolling.ReplaceCertificates;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.HostPreparation;
import dev.quorate.change.stages.ObsoleteRules;
import dev.quorate.change.step.member.CheckRejoin;
import dev.quorate.change.step.member.CheckRoomToJoin;
import dev.quorate.change.step.member.DisarmStaleAlarm;
import dev.quorate.change.step.member.MoveDataAside;
import dev.quorate.change.step.member.OwnWrites;
import dev.quorate.change.step.member.PromoteMember;
import dev.quorate.change.step.member.RemoveMember;
import dev.quorate.change.step.member.ReportAlarms;
import dev.quorate.cluster.clients.AddressChange;
import dev.quorate.cluster.clients.ClientChange;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.membership.JoiningMember;
import dev.quorate.cluster.node.HostNeeds;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.guard.Risk;
import dev.quorate.kernel.output.ProperName;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.PlanReport;
import dev.quorate.kernel.plan.PlanSummary;
import dev.quorate.kernel.plan.PlanSummary.Listed;
import dev.quorate.kernel.plan.PlanSummary.Topic;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.EtcdSpec;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Removes a member from its cluster and lets it join again without its data: on the same host after its disk was lost,
 * or on another host. It is removed before it is added again: the other way round, the cluster would need more votes
 * while one is missing.
 *
 * @param name the command that runs it: {@code member replace}
 * @param old the member as the cluster file had it before
 * @param member the member as it is to be
 * @param planned the cluster when the command is complete, if that moves further members
 */
public record ReplaceMember(
        String name,
        NodeSpec old,
        NodeSpec member,
        PlanOptions options,
        SnapshotTaker snapshots,
        Optional<ClusterSpec> planned)
        implements ClusterOperation {

    public ReplaceMember(String name, NodeSpec old, NodeSpec member, PlanOptions options, SnapshotTaker snapshots) {
        this(name, old, member, options, snapshots, Optional.empty());
    }

    /** The same replacement, by a command that ends with the cluster {@code complete}. */
    public ReplaceMember partOf(KnownCluster complete) {
        return new ReplaceMember(name, old, member, options, snapshots, Optional.of(complete.spec()));
    }

    @Override
    public KnownCluster serving(KnownCluster cluster) {
        return old.address().equals(member.address())
                ? cluster
                : cluster.with(text -> text.withAddress(member.name(), old.address()));
    }

    @Override
    public List<EtcdVersion> installs(OperationContext cluster) {
        return List.of(cluster.spec().etcd().version());
    }

    @Override
    public List<ClientChange> clientChanges(OperationContext cluster) {
        ClusterSpec spec = cluster.spec();
        ClusterSpec last = planned.orElse(spec);
        List<NodeSpec> before = spec.members().stream()
                .map(each -> each.equals(member) ? old : each)
                .toList();
        return AddressChange.of(
                        cluster.clusterDirectory(),
                        AddressChange.urls(spec, before),
                        AddressChange.urls(spec, spec.members()),
                        AddressChange.urls(last, last.members()))
                .stream()
                .toList();
    }

    /** The other hosts get the member's address in their firewall rules, profiles and certificates, if they answer. */
    @Override
    public boolean needs(NodeSpec host, KnownCluster cluster) {
        return host.equals(member);
    }

    @Override
    public boolean succeedsWithout(NodeSpec host) {
        return !host.equals(member);
    }

    @Override
    public Optional<Step> check(NodeLayout layout, Set<String> unreachable) {
        if (!layout.member().equals(member)) {
            return Optional.empty();
        }
        HostNeeds needs = options.park() || old.equals(member) ? layout.needs().whateverData() : layout.needs();
        return Optional.of(layout.runtime()
                .isolation()
                .checkHost(layout.withoutData().node(), needs.withoutPortsOf(unreachable), Optional.empty()));
    }

    @Override
    public MemberAccess access() {
        return MemberAccess.CONTROLS;
    }

    @Override
    public List<Stage> plan(OperationContext cluster) {
        List<Stage> stages =
                stages(cluster, List.of(), old.equals(member) ? OwnWrites.KEEP : OwnWrites.KEEP_IF_RESPONDING);
        if (stages.isEmpty()) {
            return stages;
        }
        RunningCluster others = cluster.etcd(cluster.currentBut(member.name()));
        return Stage.sequence(
                stages,
                cluster.inspectedTogether(List.of(
                        Stage.of(new DisarmStaleAlarm(member.name(), others)), Stage.of(new ReportAlarms(others)))));
    }

    /**
     * The stages up to the promotion of the member.
     *
     * @param isolation stages that stop a member with wrong data; they follow all checks, right before the member leaves
     */
    public List<Stage> stages(OperationContext cluster, List<Stage> isolation, OwnWrites ownWrites) {
        if (cluster.reached().stream().noneMatch(layout -> layout.member().equals(member))) {
            return List.of(); // its host is reported
        }
        cluster.cluster().requireSameTls();
        boolean leaves = JoinedMembers.of(cluster.clusterDirectory()).has(member.name());
        OperationContext joining = cluster.joining(cluster.layout(member, State.EXISTING));
        // check() has refused data that must not be moved aside
        ClusterStages stages = new ClusterStages(joining, options.withPark(true));
        OperationContext staying = joining.only(cluster.current().stream()
                .filter(other -> !other.member().equals(member))
                .toList());
        HostPreparation preparation = new HostPreparation(joining, stages);
        List<Stage> install = cluster.inspectedTogether(Stage.sequence(
                preparation.onHostsForRepair(), List.of(stages.installTools()), update(staying.withoutBareHosts())));
        Step rejoin = checkRejoin(cluster, !isolation.isEmpty(), ownWrites);
        return Stage.sequence(
                cluster.inspectedTogether(Stage.sequence(
                        List.of(
                                checkHost(cluster),
                                checkJoin(cluster),
                                Stage.of(rejoin).onlyIf(leaves)),
                        List.of(FenceMember.reached(cluster), stages.importAuthority(), staying.checkAuthority()),
                        leaves ? check(cluster, joining, install) : List.of())),
                preparation.here(),
                List.of(stages.installEtcd().onlyIf(leaves && mayGetRelease(cluster.spec()))),
                leaves ? Stage.sequence(isolation, leave(cluster)) : List.of(),
                List.of(
                        ObsoleteRules.afterLeaving(old, staying),
                        cluster.updateFile(),
                        endRecord(cluster),
                        stages.parkLeftovers().onlyIf(!old.equals(member)),
                        stages.parkFormerData()),
                install,
                afterLeaving(cluster, stages.joinMembers()));
    }

    /** The download may fail, or the build may not run on the host. Both must be known before the member leaves. */
    private static boolean mayGetRelease(ClusterSpec spec) {
        return spec.etcd().source() instanceof EtcdSpec.Source.Present
                || (spec.etcd().source() instanceof EtcdSpec.Source.Release
                        && !MemberRuntime.of(spec).site().isLocal());
    }

    private Step checkRejoin(OperationContext cluster, boolean isolated, OwnWrites ownWrites) {
        return new CheckRejoin(
                new JoiningMember(cluster.layout(old, State.NEW).node()),
                cluster.etcd(cluster.currentBut(member.name())),
                isolated,
                ownWrites);
    }

    /** From here on, the cluster file has the member where it is to be, so {@code cluster up} can complete the replacement. */
    private Stage endRecord(OperationContext cluster) {
        return Stage.of(new RecordOperation(cluster, unfinished(cluster.cluster())));
    }

    @Override
    public Optional<UnfinishedOperation> record(KnownCluster cluster) {
        return Optional.of(unfinished(cluster));
    }

    private UnfinishedOperation unfinished(KnownCluster cluster) {
        String moves = planned.stream()
                .flatMap(complete -> complete.members().stream())
                .filter(each -> each.equals(member) || !cluster.spec().members().contains(each))
                .map(each -> " %s=%s".formatted(each.name(), each.address()))
                .collect(Collectors.joining());
        UnfinishedOperation operation = UnfinishedOperation.of(
                        UnfinishedOperation.Kind.REPLACEMENT,
                        name + (planned.isPresent() ? moves : " " + member.name()),
                        cluster.name())
                .about(member.name());
        return planned.isPresent() ? operation : operation.continuedBy(command(cluster.name()));
    }

    /** A single replacement is a repair, but a migration can wait. */
    @Override
    public boolean isRepair() {
        return planned.isEmpty();
    }

    @Override
    public OperationKind kind() {
        return isRepair() ? OperationKind.UNRESTRICTED : OperationKind.PLANNED;
    }

    /** A host that the member leaves for good is checked by {@link LeaveStages}, if it responds. */
    private Stage checkHost(OperationContext cluster) {
        return CheckHostIdentity.of(cluster, List.of(cluster.layout(member, State.EXISTING)))
                .onlyIf(old.equals(member));
    }

    private Stage checkJoin(OperationContext cluster) {
        NodeLayout layout = cluster.layout(member, State.EXISTING);
        return Stage.of(
                layout.runtime().lifeCycle().checkJoin(layout, cluster.etcd(cluster.currentBut(member.name()))));
    }

    /** Gives the member's address to the hosts of the others. */
    private List<Stage> update(OperationContext staying) {
        ClusterStages others = new ClusterStages(staying, options);
        return Stage.sequence(
                ReplaceCertificates.inTurn(staying, others.updateCertificates()),
                List.of(others.recordInstallations(), others.configureFirewalls(), others.writeProfiles()));
    }

    /** Finds what would keep the member from leaving or from joining again, while it still has its vote. */
    private List<Stage> check(OperationContext cluster, OperationContext joining, List<Stage> install) {
        Node node = joining.reached().getFirst().node();

        List<Stage> later = Stage.sequence(
                List.of(leaving(cluster).removeMember(), Stage.of(new MoveDataAside(node, cluster.timestamp()))),
                install,
                JoinStages.edits(joining));
        return List.of(
                checkSupplied(cluster, joining),
                Stage.of(new CheckRoomToJoin(node, cluster.etcd(cluster.currentBut(member.name())))),
                CheckPreconditions.of(member.name(), cluster.inspectedTogether(later)));
    }

    @Override
    public Optional<String> wayBack(KnownCluster cluster, NodeSpec down) {
        if (!down.equals(member)) {
            return Optional.empty();
        }
        if (!name.equals("member replace")) {
            return Optional.of("run the same command again");
        }
        return Optional.of("run '%s'".formatted(command(cluster.name())));
    }

    private String command(String cluster) {
        return "member replace %s %s%s%s"
                .formatted(
                        member.name(),
                        cluster,
                        old.address().equals(member.address()) ? "" : " --host " + member.address(),
                        options.park() ? " --park" : "");
    }

    /** For an adopted member that is still in the cluster, the plan begins with this check. */
    @Override
    public Stage prerequisites(OperationContext cluster) {
        List<NodeLayout> joining = cluster.reached().stream()
                .filter(layout -> layout.member().equals(member) && (layout.joins() || !layout.adopted()))
                .toList();
        return ClusterStages.needingAuthority(
                cluster.joining(cluster.layout(member, State.EXISTING)).only(joining),
                options,
                ClusterStages::provideCertificates);
    }

    @Override
    public void begin(KnownCluster cluster) {
        cluster.unlockAuthority(options.passphrases());
    }

    /** Checks what the plan cannot install while the member is still in the cluster. */
    private Stage checkSupplied(OperationContext cluster, OperationContext joining) {
        NodeLayout layout = joining.reached().getFirst();
        List<Step> checks = new ArrayList<>();

        if (joining.keepsCertificates() && joining.spec().tls().needsCertificates()) {
            List<NodeLayout> peers = cluster.current().stream()
                    .filter(other -> !other.member().equals(member))
                    .toList();
            checks.add(new CheckCertificates(
                    layout, joining.tools().clock(), peers, !old.address().equals(member.address())));
        }
        return new Stage("check host", Stage.Order.PARALLEL, checks);
    }

    private LeaveStages leaving(OperationContext cluster) {
        return new LeaveStages(cluster, cluster.layout(old, State.NEW), cluster.currentBut(member.name()), snapshots);
    }

    private List<Stage> leave(OperationContext cluster) {
        return old.equals(member)
                ? leaving(cluster).keepingTheHost()
                : leaving(cluster).leavingTheHost(unfinished(cluster.cluster()));
    }

    /** While the member is still in the cluster with its old data, a dry run cannot determine how it will join. */
    private List<Stage> afterLeaving(OperationContext cluster, List<Stage> joining) {
        AtomicBoolean left = new AtomicBoolean();
        return joining.stream()
                .map(stage ->
                        stage.map(step -> Deferred.until(step, RemoveMember.AWAITED, () -> hasLeft(cluster, left))))
                .toList();
    }

    /** Whether the member has been removed; still true after it has joined again. */
    private boolean hasLeft(OperationContext cluster, AtomicBoolean before) {
        if (JoinedMembers.of(cluster.clusterDirectory()).isNewcomer(member.name())) {
            before.set(true);
        }
        return before.get();
    }

    @Override
    public PlanSummary summary(KnownCluster known, PlanReport preview) {
        String shown = ProperName.of(member.name());
        boolean edits = known.clusterDirectory().isAdopted()
                && MemberOwner.of(known.spec()).allows(OwnerTask.CONFIGURE);
        return PlanSummary.of("rebuild %s from the other members".formatted(shown), Listed.SETUP)
                .with(
                        Topic.CHANGES,
                        old.address().equals(member.address())
                                ? List.of()
                                : List.of("the address of %s: %s -> %s"
                                        .formatted(shown, old.address(), member.address())))
                .with(
                        Topic.CHANGES,
                        edits
                                ? List.of("the settings that %s needs to rejoin; a copy of each edited file is kept"
                                        .formatted(shown))
                                : List.of())
                .with(Topic.LOSES, "any writes that only %s has".formatted(shown));
    }

    @Override
    public boolean hasVerdict() {
        return true;
    }

    @Override
    public Risk risk(PlanReport preview) {
        return new Risk.Loss(
                "%s. Writes that only %s has will be lost".formatted(described(), member.name()), member.name());
    }

    private String described() {
        String where = old.address().equals(member.address()) ? "" : " at " + member.address();
        return ("%s will be removed from the cluster, and its data will be moved aside. It will then"
                        + " rejoin%s and copy the data from the other members")
                .formatted(member.name(), where);
    }

    @Override
    public void done(Invocation invocation, KnownCluster cluster, PlanReport report) {
        if (invocation.brief()) {
            if (!invocation.inner()) {
                invocation.note("%s has rejoined %s%s."
                        .formatted(
                                ProperName.of(member.name()),
                                cluster.name(),
                                PromoteMember.hasCompared(report) ? " with a complete copy of the data" : ""));
            }
            return;
        }
        invocation.note("%s has rejoined the cluster%s. No data was lost from the other members."
                .formatted(
                        member.name(),
                        PromoteMember.hasCompared(report) ? " with a complete copy of the cluster's data" : ""));
    }
}
