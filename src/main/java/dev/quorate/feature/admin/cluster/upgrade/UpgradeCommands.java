package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdClientFactory;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.journal.ChangeOrder;
import dev.quorate.change.journal.RollingFlags;
import dev.quorate.change.operation.SnapshotTaker;
import dev.quorate.change.runner.OperationRunner;
import dev.quorate.change.runner.RollingChange;
import dev.quorate.change.view.PlanHash;
import dev.quorate.cluster.home.ClusterChoice;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.node.MemberOwner;
import dev.quorate.cluster.node.OwnerTask;
import dev.quorate.feature.admin.cluster.upgrade.VersionHop.Direction;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Effect;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueType;
import dev.quorate.session.passphrase.SudoFlags;
import java.util.List;
import java.util.function.Supplier;

/** {@code cluster upgrade} and {@code cluster downgrade}. */
public record UpgradeCommands(
        ClusterChoice choice, Supplier<OperationRunner> operations, EtcdClientFactory clients, SnapshotTaker snapshots)
        implements CommandGroup {

    private static final Argument<String> VERSION = Argument.required(
            "version",
            new ValueType<>("version", List.of("3.5", "3.6", "3.7"), CompletionKind.CHOICE, word -> word),
            "etcd version, such as 3.7.5, or 3.7 for the latest 3.7 release that Quorate knows");

    @Override
    public List<CommandSpec> commands() {
        return List.of(
                command(Direction.UP, "Upgrades a cluster to a newer version of etcd, one member at a time")
                        .details("""
                            etcd can be upgraded by only one minor version at a time, so each intermediate version gets a separate plan. A snapshot is saved first. The new binaries are installed next to the old binaries on all hosts before the first member is restarted. Options in the cluster file are renamed as the new version requires. You must confirm again before the last member is upgraded. Until then, 'cluster downgrade' can roll the members back immediately.

                            If etcd is installed from packages, the package repositories of the hosts must provide each version. The packages are installed with apt or dnf.

                            If the command is interrupted, run it again.

                            Examples:
                              cluster upgrade 3.6.18 prod
                              cluster upgrade 3.7 prod --dry-run""")
                        .runs(invocation -> change(invocation, Direction.UP)),
                command(Direction.DOWN, "Downgrades a cluster to an older version of etcd, one member at a time")
                        .details("""
                            etcd can be downgraded by only one minor version at a time: from 3.7 to 3.6, and from 3.6 to 3.5. The downgrade is enabled first, and every member converts its data to the older storage format before any binary is replaced. If an upgrade is unfinished, the members are only restarted with the old version.

                            If the command is interrupted, run it again.

                            Example:
                              cluster downgrade 3.5.37 prod""")
                        .runs(invocation -> change(invocation, Direction.DOWN)));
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

    private void change(Invocation invocation, Direction direction) throws Exception {
        EtcdVersion latest = UpgradePath.version(invocation.get(VERSION));
        KnownCluster cluster = new VersionedFile(choice.cluster(invocation)).withEdits();
        EtcdVersion target = new VersionedFile(cluster).release(invocation.get(VERSION));
        if (!target.equals(latest)) {
            invocation.note("using etcd %s: etcd.source is a path on this machine, which does not have %s"
                    .formatted(target, latest));
        }
        ChangeOrder.Kind kind = direction == Direction.UP ? ChangeOrder.Kind.UPGRADE : ChangeOrder.Kind.DOWNGRADE;
        run(invocation, cluster, new ChangeOrder(kind, List.of(target.toString()), invocation.get(RollingFlags.SOAK)));
    }

    void run(Invocation invocation, KnownCluster cluster, ChangeOrder order) throws Exception {
        MemberOwner.require(OwnerTask.CHANGE_VERSION, cluster.spec());
        Direction direction = order.kind() == ChangeOrder.Kind.UPGRADE ? Direction.UP : Direction.DOWN;
        EtcdVersion target = UpgradePath.version(order.arguments().getFirst());
        operations.get().access().joinIfNew(invocation, cluster);
        try (EtcdClient client = clients.connect(operations.get().access().connection(cluster.withoutDraft()))) {
            RunningVersions running = RunningVersions.probe(client);
            EtcdVersion from = running.from(direction);
            requireDirection(from, target, direction);
            List<EtcdVersion> ladder = running.accepts(target) ? List.of(target) : UpgradePath.between(from, target);
            new VersionRunner(new RollingChange(operations.get(), order), order.rules(invocation), direction, snapshots)
                    .run(invocation, cluster, from, new VersionedFile(cluster).available(ladder));
        }
    }

    private static void requireDirection(EtcdVersion from, EtcdVersion to, Direction direction) {
        boolean down = !to.atLeast(from);
        if (!to.equals(from) && down != (direction == Direction.DOWN)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "members run etcd %s, but the requested version %s is %s"
                            .formatted(from, to, down ? "older" : "newer"),
                    "to change to that version, run: cluster %s %s".formatted(down ? "downgrade" : "upgrade", to));
        }
    }
}
