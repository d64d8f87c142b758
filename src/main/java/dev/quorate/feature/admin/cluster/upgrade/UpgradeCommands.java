package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.home.ClusterChoice;
import dev.quorate.change.home.KnownCluster;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.RollingChange;
import dev.quorate.change.view.PlanHash;
import dev.quorate.feature.admin.cluster.upgrade.Rung.Direction;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import dev.quorate.model.spec.KubeadmJob;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.function.Supplier;

/** {@code cluster upgrade} and {@code cluster downgrade}. */
public final class UpgradeCommands implements CommandGroup {

    private static final Argument<String> VERSION = Argument.required(
            "version", ValueTypes.TEXT.named("version"), "the version of etcd: 3.6.16, or 3.6 for the release to take");

    private final ClusterChoice choice;
    private final Supplier<OperationRunner> operations;
    private final EtcdClientFactory clients;
    private final SnapshotTaker snapshots;

    public UpgradeCommands(
            ClusterChoice choice,
            Supplier<OperationRunner> operations,
            EtcdClientFactory clients,
            SnapshotTaker snapshots) {
        this.choice = choice;
        this.operations = operations;
        this.clients = clients;
        this.snapshots = snapshots;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command(Direction.UP, "Upgrades a cluster to a newer version of etcd, one member at a time")
                        .details("""
                            etcd goes up one minor version at a time: if there are others between, each is a plan of its own. A \
                            snapshot is saved first, and the new programs are put next to the old ones on all hosts before the \
                            first member is restarted. Options in the cluster file get the names of the new version. Before the \
                            last member you are asked again: until then members can go back with 'cluster downgrade' at once.

                            With etcd from packages, the hosts' package sources must offer each version; apt or dnf installs it.

                            If it is interrupted, run it again.

                            Examples:
                              cluster upgrade 3.6.16 prod
                              cluster upgrade 3.7 prod --dry-run\
                            """)
                        .runs(line -> change(line, Direction.UP)),
                command(Direction.DOWN, "Takes a cluster back to an older version of etcd, one member at a time")
                        .details("""
                            etcd goes down one minor version at a time, from 3.7 to 3.6 and from 3.6 to 3.5. The downgrade is enabled \
                            first, and every member writes its data in the older format before any program is replaced. In an \
                            unfinished upgrade, members just return to the old version.

                            If it is interrupted, run it again.

                            Example:
                              cluster downgrade 3.5.33 prod\
                            """)
                        .runs(line -> change(line, Direction.DOWN)));
    }

    private CommandSpec.Builder command(Direction direction, String summary) {
        return CommandSpec.named("cluster " + direction.word(), summary)
                .group("Cluster")
                .longRunning()
                .effect(Effect.DISRUPTS)
                .changes(choice::target)
                .arguments(VERSION, ClusterChoice.NAME)
                .flags(ClusterChoice.FILE, RollingFlags.OUTAGE, RollingFlags.SOAK)
                .flags(SudoFlags.FILE, SudoFlags.ENVIRONMENT, PlanHash.APPROVE);
    }

    private void change(Invocation line, Direction direction) throws Exception {
        EtcdVersion target = VersionLadder.version(line.get(VERSION));
        ChangeOrder.Kind kind = direction == Direction.UP ? ChangeOrder.Kind.UPGRADE : ChangeOrder.Kind.DOWNGRADE;
        run(line, choice.cluster(line), new ChangeOrder(kind, List.of(target.toString()), line.get(RollingFlags.SOAK)));
    }

    void run(Invocation line, KnownCluster cluster, ChangeOrder order) throws Exception {
        KubeadmJob.CHANGE_VERSION.refuseFor(cluster.spec());
        Direction direction = order.kind() == ChangeOrder.Kind.UPGRADE ? Direction.UP : Direction.DOWN;
        EtcdVersion target = VersionLadder.version(order.arguments().getFirst());
        try (EtcdClient client = clients.connect(operations.get().connection(cluster))) {
            RunningVersions running = RunningVersions.look(client);
            EtcdVersion from = running.from(direction);
            requireDirection(from, target, direction);
            List<EtcdVersion> ladder = running.accepts(target) ? List.of(target) : VersionLadder.between(from, target);
            new VersionRunner(new RollingChange(operations.get(), order), order.rules(line), direction, snapshots)
                    .run(line, cluster, from, ladder);
        }
    }

    private static void requireDirection(EtcdVersion from, EtcdVersion to, Direction direction) {
        boolean down = !to.atLeast(from);
        if (!to.equals(from) && down != (direction == Direction.DOWN)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "members run etcd %s, and %s is %s".formatted(from, to, down ? "older" : "newer"),
                    "to go there: cluster %s %s".formatted(down ? "downgrade" : "upgrade", to));
        }
    }
}
