package dev.quorate.change.recovery;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.change.identity.CheckHostIdentity;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.membership.FenceMember;
import dev.quorate.change.membership.JoinStages;
import dev.quorate.change.membership.RemovalStages;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.records.RecordCluster;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.HostPreparation;
import dev.quorate.change.step.host.PrepareLogDirectory;
import dev.quorate.change.step.member.DeletedDatabases;
import dev.quorate.change.step.member.PreventEmptyStart;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.home.JoinedMembers;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The stages that make a new cluster of all members of a cluster file, with the data of one snapshot. Hosts that lost more
 * than their data get their programs, certificates and units again.
 */
final class RestoreStages {

    private final OperationContext cluster;
    /** The same members, of which those that have yet to copy their data from the first one are joining members. */
    private final OperationContext started;

    private final Recovery recovery;
    private final RecoveryRecord record;
    private final ClusterStages stages;
    private final List<Node> nodes;
    private final List<StagedData> staged;
    private final List<StopOldMember> stops;
    private final RecoveryOutage outage;
    private final HostRestoreTools tools;
    private final ApiServers apiServers;
    private final List<ExcludedMember> excluded;
    private final Stage identifyHosts;

    /** @param given the cluster as it is on record */
    RestoreStages(OperationContext given, Recovery recovery) {
        this.recovery = recovery;
        this.record = recovery.record();
        this.excluded = recovery.excluded(given).members();
        this.identifyHosts = CheckHostIdentity.of(given, given.reached());
        this.cluster = new OperationContext(
                given.cluster(),
                founders(given),
                founders(given),
                given.hosts(),
                given.tools(),
                given.saved(),
                record.mark());
        this.started = withJoining(cluster, record);
        this.stages = new ClusterStages(cluster, recovery.options());
        this.apiServers = recovery.apiServers();
        this.nodes = OperationContext.nodes(cluster.reached());
        this.staged = nodes.stream().map(record::staged).toList();
        this.tools = new HostRestoreTools(given.tools().binaries());
        List<Node> installed =
                given.reached().stream().map(RestoreStages::installed).toList();
        var deleted = new DeletedDatabases(installed);
        this.stops = IntStream.range(0, staged.size())
                .mapToObj(index -> new StopOldMember(staged.get(index), installed.get(index), deleted))
                .toList();
        // A snapshot is copied to the hosts before the stop.
        var means = new RecoveryMeans(cluster, recovery.snapshot().isPresent() ? List.of() : founding());
        this.outage = new RecoveryOutage(means, cluster.etcd(), recovery.hasOldData(given));
    }

    /** The members whose hosts are used, all of which start the new cluster: those on record as still to join, too. */
    private static List<NodeLayout> founders(OperationContext given) {
        List<NodeSpec> members =
                given.reached().stream().map(NodeLayout::member).toList();
        String initialCluster = new MemberUrls(given.spec().withMembers(members)).initialCluster();
        return given.reached().stream()
                .map(layout -> new NodeLayout(
                        layout.spec(),
                        layout.member(),
                        layout.host(),
                        State.NEW,
                        true,
                        Optional.of(initialCluster),
                        Optional.empty(),
                        layout.unverified(),
                        layout.adopted(),
                        layout.workingDirectory()))
                .toList();
    }

    /**
     * Whether the other members could join {@code first}. Their configuration may be of a kind that Quorate cannot edit. False if that
     * cannot be found out.
     */
    static boolean canJoin(OperationContext given, String first) throws InterruptedException {
        List<NodeLayout> others = founders(given).stream()
                .filter(layout -> !layout.name().equals(first))
                .map(NodeLayout::withoutData)
                .toList();
        List<Stage> needed = Stage.sequence(
                List.of(PrepareLogDirectory.of(OperationContext.nodes(others))), JoinStages.edits(given.only(others)));
        return new CheckPreconditions(first, given.inspectedTogether(needed)).areCertain();
    }

    private static OperationContext withJoining(OperationContext cluster, RecoveryRecord record) {
        JoinedMembers joined = JoinedMembers.of(cluster.clusterDirectory());
        List<NodeLayout> members = cluster.reached().stream()
                .map(layout -> {
                    String name = layout.name();
                    return record.joins(name) && !(record.verified() && joined.has(name))
                            ? layout.withoutData()
                            : layout;
                })
                .toList();
        return new OperationContext(
                cluster.cluster(),
                members,
                members,
                cluster.hosts(),
                cluster.tools(),
                cluster.saved(),
                cluster.timestamp());
    }

    /** A member whose data directory the cluster file changes runs with the old one until it is stopped. */
    private static Node installed(NodeLayout member) {
        return member.move()
                .filter(move -> move.formerHosts().isEmpty())
                .map(MemberMove::former)
                .orElse(member.node());
    }

    HostRestoreTools tools() {
        return tools;
    }

    /** The stages after which the data of a member can be read: it must be stopped, and nothing that is needed later may be missing. */
    List<Stage> stopForReading() {
        Stage provide = Stage.parallel(staged, data -> new ProvideRestoreTools(data, tools));
        return List.of(provide.independentIf(cluster.isDistant()), stopMembers());
    }

    /** The member that starts alone, if one does. */
    Optional<StagedData> first() {
        return record.first().isPresent() ? founding().stream().findFirst() : Optional.empty();
    }

    private List<StagedData> founding() {
        return staged.stream().filter(data -> !data.joins()).toList();
    }

    private Stage emptyJoining() {
        return Stage.parallel(staged.stream().filter(StagedData::joins).toList(), ReplaceData::new);
    }

    private Stage prepareLogs() {
        return PrepareLogDirectory.of(OperationContext.nodes(started.joining()));
    }

    List<Node> nodes() {
        return nodes;
    }

    /**
     * All stages of a recovery.
     *
     * @param salvage stages that make {@code snapshot}, if it does not exist yet
     */
    List<Stage> all(List<Stage> salvage, RecoveryData snapshot) {
        return record.verified()
                ? finish(snapshot)
                : Stage.sequence(prepare(), salvage, replaceData(asRestored(snapshot)), finish(snapshot));
    }

    private RecoveryData asRestored(RecoveryData snapshot) {
        return recovery.clients().asRestored(snapshot, cluster.clusterDirectory(), record);
    }

    /** Makes every host fit to run its member, without touching data. */
    private List<Stage> prepare() {
        HostPreparation preparation = new HostPreparation(cluster, stages);
        List<Stage> later = List.of(stopMembers(), emptyJoining());
        return Stage.sequence(
                cluster.inspectedTogether(List.of(
                        identifyHosts,
                        CheckPreconditions.of(cluster.name(), cluster.inspectedTogether(later)),
                        preparation.checkAuthority())),
                List.of(
                        Stage.of(new RecordRecovery(record, recovery.snapshot(), cluster)),
                        findClients().independentIf(cluster.isDistant()),
                        stages.importAuthority()),
                preparation.here(),
                preparation.onHostsForRepair(),
                cluster.inspectedTogether(List.of(prepareLogs(), preventEmptyStart())));
    }

    private Stage preventEmptyStart() {
        return Stage.parallel(
                cluster.current(), member -> new PreventEmptyStart(member, PreventEmptyStart.Purpose.REPAIR));
    }

    private Stage findClients() {
        int port = cluster.spec().configuration().ports().client();
        return Stage.whereAny(
                nodes,
                node -> node.runtime()
                        .site()
                        .findClients(node, port, apiServers.names().contains(node.name())));
    }

    private Stage stopMembers() {
        return Stage.parallel(stops, stop -> outage.stopping(stop, stop.data().node(), stop.deleted()));
    }

    /** Replaces the data of all members, and starts those that have got {@code snapshot}. */
    private List<Stage> replaceData(RecoveryData snapshot) {
        long bump = recovery.bump();
        RestoredData restored = new RestoredData(
                snapshot,
                new RevisionBump(bump, record.highest(), cluster.spec().etcd().version()));
        List<NodeLayout> founders = started.current();
        return List.of(
                Stage.parallel(founding(), data -> new RestoreData(data, record, snapshot, bump, tools)),
                outage.stopping(apiServers.stop(() -> replaced(staged))),
                stopMembers(),
                outage.touchingData(RemovalStages.revertDataDirectories(cluster.reached())),
                outage.touchingData(emptyJoining()),
                outage.touchingData(Stage.parallel(founding(), ReplaceData::new)),
                Stage.parallel(founding(), data -> afterwards(StartMember.withNewData(data.node()), List.of(data))),
                Stage.of(afterwards(started.awaitHealthy(), staged)),
                new ClusterStages(started, recovery.options()).rememberMembers(),
                Stage.of(afterwards(new RecordCluster(started, founders, excluded), staged)),
                Stage.of(new VerifyNewCluster(
                        started.etcd(), OperationContext.nodes(founders), restored, recovery::firstServes)));
    }

    private List<Stage> finish(RecoveryData snapshot) {
        return Stage.sequence(
                List.of(Stage.of(record.afterVerification().keep("record new cluster", cluster))),
                join().stream().map(this::onceReplaced).toList(),
                List.of(
                        onceReplaced(apiServers.start()),
                        stages.installTools(),
                        onceReplaced(FenceMember.all(cluster, excluded, this::oldData))),
                snapshot.afterwards(),
                List.of(
                        Stage.parallel(staged, data -> new RemoveRecoveryFiles(data, record.verified())),
                        onceReplaced(apiServers.awaitReady())));
    }

    private Optional<DataDirectory> oldData(String member) throws InterruptedException {
        Optional<StagedData> data = staged.stream()
                .filter(each -> each.node().name().equals(member))
                .findFirst();
        return data.isPresent() ? data.get().readParked() : Optional.empty();
    }

    /** Only an odd number of members tolerates more failures than the number before. */
    private List<Stage> join() {
        return new ClusterStages(started, recovery.options().withPark(false))
                .joinMembers(members ->
                        Stage.of(new ReportTolerance(started.etcd(members))).onlyIf(members.size() % 2 == 1));
    }

    /** After the verification, the files that tell whether the data was replaced may be gone. */
    private Stage onceReplaced(Stage stage) {
        return record.verified() ? stage : stage.map(step -> afterwards(step, staged));
    }

    /** {@code step}, which a dry run cannot inspect before the data of {@code members} has been replaced. */
    private static Step afterwards(Step step, List<StagedData> members) {
        return Deferred.until(
                step,
                StepState.unknownUntil(ReplaceData.TITLE, "not all members have their new data"),
                () -> replaced(members));
    }

    private static boolean replaced(List<StagedData> members) throws InterruptedException {
        for (StagedData data : members) {
            if (data.progress() != StagedData.Progress.REPLACED) {
                return false;
            }
        }
        return true;
    }
}
