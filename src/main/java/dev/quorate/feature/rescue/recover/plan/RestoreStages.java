package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.backup.snapshot.HostRestoreTools;
import dev.quorate.change.kubernetes.ApiServers;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.change.stages.ClusterStages;
import dev.quorate.change.stages.FenceMember;
import dev.quorate.change.stages.HostPreparation;
import dev.quorate.change.stages.RecordCluster;
import dev.quorate.change.stages.RemovalStages;
import dev.quorate.change.step.member.StartMember;
import dev.quorate.cluster.identity.ExcludedMember;
import dev.quorate.cluster.node.MemberMove;
import dev.quorate.cluster.node.MemberRuntime;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.NodeLayout;
import dev.quorate.kernel.plan.CheckPreconditions;
import dev.quorate.kernel.plan.Deferred;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.kernel.plan.Step;
import dev.quorate.model.spec.MemberSettings.State;
import dev.quorate.model.spec.MemberUrls;
import dev.quorate.model.spec.NodeSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The stages that make a new cluster of all members of a cluster file, with the data of one snapshot. Hosts that lost more
 * than their data get their programs, certificates and units again.
 */
final class RestoreStages {

    private final OperationContext cluster;
    private final RecoveryRecord record;
    private final ClusterStages stages;
    private final List<Node> nodes;
    private final List<StagedData> staged;
    private final List<StopOldMember> stops;
    private final HostRestoreTools tools;
    private final ApiServers apiServers;
    private final List<ExcludedMember> leftOut;

    /** @param given the cluster as it is on record */
    RestoreStages(OperationContext given, Recovery recovery) {
        this.record = recovery.record();
        this.leftOut = recovery.leftOut(given);
        this.cluster = new OperationContext(
                given.cluster(),
                founders(given),
                founders(given),
                given.hosts(),
                given.tools(),
                given.saved(),
                record.mark());
        this.stages = new ClusterStages(cluster, recovery.options());
        this.apiServers = recovery.apiServers();
        this.nodes = OperationContext.nodes(cluster.reached());
        this.staged =
                nodes.stream().map(node -> new StagedData(node, record.mark())).toList();
        this.tools = new HostRestoreTools(given.tools().binaries());
        this.stops = IntStream.range(0, staged.size())
                .mapToObj(index -> new StopOldMember(
                        staged.get(index), installed(given.reached().get(index))))
                .toList();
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
        return List.of(Stage.parallel(staged, data -> new ProvideRestoreTools(data, tools)), stopMembers());
    }

    List<Node> nodes() {
        return nodes;
    }

    /**
     * All stages of a recovery.
     *
     * @param salvage stages that make {@code snapshot}, if it does not exist yet
     * @param bump amount to add to the newest revision
     */
    List<Stage> all(List<Stage> salvage, Path snapshot, long bump) {
        return record.verified() ? finish() : Stage.sequence(prepare(), salvage, replaceData(snapshot, bump), finish());
    }

    /** Makes every host fit to run its member, without touching data. */
    private List<Stage> prepare() {
        HostPreparation preparation = new HostPreparation(cluster, stages);
        return Stage.sequence(
                List.of(
                        CheckPreconditions.of(cluster.spec().name(), List.of(stopMembers())),
                        preparation.checkAuthority(),
                        Stage.of(record.keep("record recovery", cluster)),
                        findClients(),
                        stages.importAuthority()),
                preparation.here(),
                preparation.onHostsForRepair(),
                List.of(stages.preventEmptyStart()));
    }

    private Stage findClients() {
        int port = cluster.spec().configuration().ports().client();
        return Stage.parallel(
                        nodes,
                        node -> new FindClients(node, port, apiServers.names().contains(node.name())))
                .onlyIf(MemberRuntime.of(cluster.spec()).hasSshHosts());
    }

    private Stage stopMembers() {
        return Stage.parallel(stops, Function.identity());
    }

    /** Replaces the data of all members by that of {@code snapshot}, and starts them. */
    private List<Stage> replaceData(Path snapshot, long bump) {
        RestoredData restored = new RestoredData(
                snapshot,
                new RevisionBump(bump, record.highest(), cluster.spec().etcd().version()));
        return List.of(
                Stage.parallel(staged, data -> new RestoreData(data, record, snapshot, bump, tools)),
                apiServers.stop(() -> replaced(staged)),
                stopMembers(),
                RemovalStages.revertDataDirectories(cluster.reached()),
                Stage.parallel(staged, ReplaceData::new),
                Stage.parallel(staged, data -> afterwards(StartMember.withNewData(data.node()), List.of(data))),
                Stage.of(afterwards(cluster.awaitHealthy(), staged)),
                stages.rememberMembers(),
                Stage.of(afterwards(new RecordCluster(cluster, cluster.reached(), leftOut), staged)),
                Stage.of(new VerifyNewCluster(cluster.etcd(), nodes, restored)));
    }

    private List<Stage> finish() {
        return List.of(
                Stage.of(record.afterVerification().keep("record new cluster", cluster)),
                onceReplaced(apiServers.start()),
                stages.installTools(),
                onceReplaced(FenceMember.all(cluster, leftOut)),
                Stage.parallel(staged, data -> new RemoveRecoveryFiles(data, record.verified())),
                onceReplaced(apiServers.awaitReady()));
    }

    /** After the verification, the files that tell whether the data was replaced may be gone. */
    private Stage onceReplaced(Stage stage) {
        return record.verified() ? stage : stage.map(step -> afterwards(step, staged));
    }

    /** {@code step}, which a dry run cannot inspect before the data of {@code members} has been replaced. */
    private static Step afterwards(Step step, List<StagedData> members) {
        return Deferred.until(step, ReplaceData.TITLE, () -> replaced(members));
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
