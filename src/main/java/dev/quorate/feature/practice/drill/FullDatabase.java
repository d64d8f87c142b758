package dev.quorate.feature.practice.drill;

import dev.quorate.adapter.etcd.Alarm;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Stage;
import dev.quorate.model.nodeconfig.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The members get a small quota, and a key is overwritten until its history has filled that. All get the same, because otherwise
 * the diagnosis would name the difference as the cause.
 */
record FullDatabase() implements Disaster {

    private static final long ROOM = 8 * 1024 * 1024;

    /** etcd compares the quota with the size at its last commit, so it accepts some writes too many. */
    private static final long EXTRA_WRITES = 1000;

    @Override
    public List<Stage> cause(DrillContext drill) {
        RunningCluster etcd = drill.cluster().etcd();
        Pending<Long> quota = Pending.of(false, () -> quota(etcd));
        return List.of(
                drill.onVictims(victim -> DrillStep.once(
                        "lower quota",
                        victim.name(),
                        "to 1.5 times the largest database plus 8 MiB",
                        () -> ReplacedFile.configure(
                                victim, Map.of(Setting.QUOTA_BACKEND_BYTES, Long.toString(quota.get()))))),
                drill.restartVictimsInTurn(),
                Stage.of(DrillStep.once(
                        "fill database",
                        drill.name(),
                        "overwrite a key until etcd raises NOSPACE",
                        () -> fill(etcd, drill.keys(), quota.get()))));
    }

    private static long quota(RunningCluster etcd) {
        try (EtcdClient client = etcd.connect()) {
            long largest = client.endpoints().stream()
                    .mapToLong(endpoint -> client.maintenance().status(endpoint).dbSize())
                    .max()
                    .orElseThrow();
            return largest * 3 / 2 + ROOM;
        }
    }

    private static void fill(RunningCluster etcd, DrillKeys keys, long quota) {
        long max = quota / DrillKeys.FILLER_BYTES + EXTRA_WRITES;
        try (EtcdClient client = etcd.connect()) {
            for (long written = 0; written < max; written++) {
                if (isRefused(client, keys)) {
                    return;
                }
            }
        }
        throw OperatorException.of(ExitCode.ERROR, "etcd accepts more data than the lowered quota allows");
    }

    private static boolean isRefused(EtcdClient client, DrillKeys keys) {
        try {
            keys.writeFiller(client);
            return false;
        } catch (OperatorException e) {
            if (client.maintenance().alarms().alarms().isEmpty()) {
                throw e;
            }
            return true;
        }
    }

    /** A member is stopped only while all others run. */
    @Override
    public List<Stage> undo(DrillContext drill) {
        return drill.victims().stream()
                .flatMap(member -> Stream.of(
                        drill.startStopped(),
                        drill.awaitHealthy(),
                        Stage.of(ReplacedFile.restoreConfiguration(member, drill))))
                .toList();
    }

    @Override
    public Optional<Alarm.Type> alarm() {
        return Optional.of(Alarm.Type.NOSPACE);
    }
}
