package dev.quorate.change.step.member;

import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.remote.HostQueries;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.failure.Hint;
import dev.quorate.change.runtime.systemd.WriteUnit;
import dev.quorate.cluster.data.OpenFiles;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.cluster.node.UnitHook;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.session.health.ClusterState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Moves the data of a member to another data directory of its host. The member is stopped for it, and must be started again
 * afterwards. On another file system, the data is copied, and the original is kept with another name.
 *
 * <p>Its unit is disabled first: until it has its new configuration, a reboot would start it without data. {@link WriteUnit}
 * enables it again.
 *
 * @param former the member with its former data directory
 * @param cluster must have a quorum without the member
 * @param outage whether to stop the member even if there is no quorum without it
 * @param mark a timestamp, appended to the new name of the original
 */
public record MoveData(Node former, Node node, RunningCluster cluster, boolean outage, String mark)
        implements DestructiveStep {

    private static final Duration LIMIT = Duration.ofHours(2);
    private static final ShellScript MOVE = ShellScript.file("move-data", "move the data of the member");

    private static final ShellScript ROOM = ShellScript.file("room-to-move", "compare the data with the free space");

    @Override
    public Optional<Node> affected() {
        return Optional.of(node);
    }

    @Override
    public StepLabel label() {
        return new StepLabel("move data", node.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (!former.settings().path(Setting.WAL_DIR).equals(node.settings().path(Setting.WAL_DIR))) {
            return StepState.blocked(
                    "the write-ahead log of a member cannot be moved", "change wal-dir back in the cluster file");
        }
        boolean left = former.data().equals(node.data()) || !node.files().exists(former.data());
        if (node.files().exists(node.data())) {
            return left || isSameDirectory() || OpenFiles.of(node).confirmDatabase()
                    ? StepState.done()
                    : bothHaveData();
        }
        if (left) {
            return StepState.blocked(
                    "%s has no data in %s, although it is a member of the cluster"
                            .formatted(node.name(), node.dataDirectory()),
                    "replace the member: member replace " + node.name());
        }
        String found = node.output(ROOM.reads(former.data(), node.data())).strip();
        if (!found.isEmpty()) {
            return StepState.blocked(
                    "the data does not fit into %s: %s".formatted(node.dataDirectory(), found),
                    "free up disk space there, or choose a different data-directory");
        }
        Optional<StepState.Blocked> byHook = UnitHook.refusal(former);
        if (byHook.isPresent()) {
            return byHook.get();
        }
        if (stop().inspect() instanceof StepState.Blocked(String reason, Hint remedy)) {
            return StepState.blocked(
                    "the member must be stopped to move its data, but " + reason,
                    remedy.plus(", or ", "add --allow-outage if clients can wait until the member is back"));
        }
        return StepState.needed(
                "the data is now in " + former.dataDirectory(),
                List.of("stop " + node.service(), "move " + former.data() + " to " + node.data()));
    }

    /** Whether one path leads to the other by a link or a mount. */
    private boolean isSameDirectory() throws InterruptedException {
        return new HostQueries(node.host()).isSameFile(former.data(), node.data());
    }

    /** Data in the new directory may be that of another etcd, or an old copy: the member must never start with it. */
    private StepState bothHaveData() {
        return StepState.blocked(
                "both %s and %s contain etcd data".formatted(former.data(), node.data()),
                "find out which directory %s uses (data-dir in its configuration), and rename the other directory"
                        .formatted(node.name()));
    }

    @Override
    public void apply() throws InterruptedException {
        if (former.status().alive()) {
            moveLeader();
        }
        // also if it has ended: systemd may be about to start it again, while its data is moved
        stop().apply();
        former.runtime().lifeCycle().disable(former);
        node.run(MOVE.changes(former.data(), node.data(), original()).within(LIMIT))
                .orThrow();
    }

    private StopMember stop() {
        return outage
                ? StopMember.forOutage(former, new DeletedDatabases(List.of(former)))
                : StopMember.keepingQuorum(former, cluster);
    }

    private void moveLeader() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            ClusterState state = RunningCluster.probe(client);
            MoveLeader.handOver(client, state, node.nameIn(state));
        }
    }

    private Path original() {
        return MemberStorage.plain(former, former.data(), mark).parked();
    }

    @Override
    public List<String> notes() {
        if (former.data().equals(node.data())) {
            return List.of();
        }
        return List.of(("the data was moved from %s to %s. If these are different file systems, the original is"
                        + " kept as %s")
                .formatted(former.dataDirectory(), node.dataDirectory(), original()));
    }
}
