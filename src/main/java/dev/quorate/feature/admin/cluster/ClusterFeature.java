package dev.quorate.feature.admin.cluster;

import dev.quorate.adapter.etcd.EtcdSettings;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.operation.RandomToken;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.MemberChanges;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.ContextGuard;
import dev.quorate.feature.Feature;
import dev.quorate.feature.SharedServices;
import dev.quorate.feature.admin.cluster.lint.SystemResolver;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.file.ClusterFiles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Commands for whole clusters: their files, and changes to them.
 *
 * @param status prints the status of the cluster that later lines will use
 * @param versionChanges continues upgrades and downgrades
 * @param rotations continues the rotation of a CA
 */
public record ClusterFeature(
        SharedServices shared,
        SnapshotTaker snapshots,
        CommandSpec.Handler status,
        ChangeOrder.Handler versionChanges,
        ChangeOrder.Handler rotations)
        implements Feature {

    private static final Duration NAME_SERVER_TIMEOUT = Duration.ofSeconds(3);

    @Override
    public List<CommandGroup> commands() {
        ClusterChoice choice = shared.clusterChoice();
        NewCluster newCluster = new NewCluster(choice.files(), RandomToken::next);
        MemberChanges changes = shared.memberChanges(snapshots);
        ClusterCommands clusters = new ClusterCommands(changes, status);
        return List.of(
                new ClusterFileCommands(choice, newCluster, new SystemResolver(NAME_SERVER_TIMEOUT)),
                new ClusterExchangeCommands(
                        shared.stateDirectory(),
                        choice,
                        newCluster,
                        new ClusterImport(shared.thisMachine()),
                        shared.clusterContexts()::connection),
                adoptCommands(choice),
                clusters,
                new RollingCommands(choice, shared::operations, kind -> switch (kind) {
                    case UP -> clusters::resume;
                    case RESTART -> clusters::resumeRestart;
                    case UPGRADE, DOWNGRADE -> versionChanges;
                    case ROTATE_CA -> rotations;
                }),
                new OldDataCommands(choice, shared::operations),
                new ResizeCommands(changes),
                new MigrateCommands(changes));
    }

    private CommandGroup adoptCommands(ClusterChoice choice) {
        return new AdoptCommands(
                shared.stateDirectory(),
                shared.connections(),
                shared.clusterAccess(),
                ContextGuard.of(shared.clusterContexts()),
                this::saveConnection,
                choice::connectionTo,
                cluster -> shared.operations().access().recordRevision(cluster),
                cluster -> RepairRehearsal.warnings(shared.operations(), cluster),
                shared.statefulSets(),
                invocation -> new CopyUpdater(shared.memberChanges(snapshots), shared.clusterAccess()).run(invocation));
    }

    private void saveConnection(Invocation invocation, String name, UnaryOperator<EtcdSettings> change) {
        EtcdSettings settings = shared.sessions().current().etcd();
        shared.clusterContexts().use(name, change.apply(settings), invocation::note);
    }

    @Override
    public Map<CompletionKind, Supplier<List<String>>> names() {
        NamesInFiles names =
                new NamesInFiles(new ClusterFiles(shared.stateDirectory().clusters()), shared.sessions());
        return Map.of(CompletionKind.CLUSTER, names::clusters, CompletionKind.HOST, names::members);
    }
}
