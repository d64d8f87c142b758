package dev.quorate.feature.admin.cluster.upgrade;

import dev.quorate.adapter.etcd.Endpoint;
import dev.quorate.adapter.etcd.EtcdClient;
import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunningCluster;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepLabel;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.session.health.MemberState;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes every member write a raft snapshot, so that it starts from there and not from older entries of its log. etcd has no
 * command for this, but writes a snapshot after every {@code snapshot-count} log entries. So the alarms are read until that
 * has happened: each request adds a log entry that changes nothing.
 */
final class SnapshotLog implements Step {

    private static final Pattern SNAPSHOTS =
            Pattern.compile("(?m)^etcd_debugging_snap_save_total_duration_seconds_count (\\d+)$");
    private static final int AT_ONCE = 64;
    private static final int ENTRIES_PER_CHECK = 2_000;
    /** Maximum number of log entries to add. It is more than the default {@code snapshot-count} of any etcd version. */
    private static final int MAX_ENTRIES = 120_000;

    private final RunningCluster cluster;
    private final EtcdVersion version;
    private final String reason;
    private volatile boolean written;

    /**
     * @param version the new version; nothing is to be done if all members already run it
     * @param reason why the step is needed
     */
    SnapshotLog(RunningCluster cluster, EtcdVersion version, String reason) {
        this.cluster = cluster;
        this.version = version;
        this.reason = reason;
    }

    @Override
    public StepLabel label() {
        return new StepLabel("write raft snapshot", cluster.name());
    }

    @Override
    public StepState inspect() throws InterruptedException {
        if (written) {
            return StepState.done();
        }
        try (EtcdClient client = cluster.connect()) {
            return RunningVersions.probe(client).allRun(version)
                    ? StepState.done("all members run " + version)
                    : StepState.needed(
                            reason, List.of("send alarm list requests until every member has written a raft snapshot"));
        }
    }

    @Override
    public void apply() throws InterruptedException {
        try (EtcdClient client = cluster.connect()) {
            Map<Endpoint, Long> before = snapshots(client);
            for (int entries = 0; entries < MAX_ENTRIES; entries += ENTRIES_PER_CHECK) {
                new ParallelWork(AT_ONCE)
                        .all(
                                Collections.nCopies(ENTRIES_PER_CHECK, client),
                                each -> each.maintenance().alarms());
                Map<Endpoint, Long> now = snapshots(client);
                if (before.entrySet().stream()
                        .allMatch(member -> now.getOrDefault(member.getKey(), 0L) > member.getValue())) {
                    written = true;
                    return;
                }
            }
        }
        throw OperatorException.of(
                ExitCode.ERROR,
                "members did not write a raft snapshot within %d log entries".formatted(MAX_ENTRIES),
                "change snapshot-count to 10000 in the cluster file, and run 'cluster up' first");
    }

    /** The number of snapshots that each healthy member has written since it started. */
    private Map<Endpoint, Long> snapshots(EtcdClient client) throws InterruptedException {
        Map<Endpoint, Long> snapshots = new LinkedHashMap<>();
        for (MemberState member : RunningCluster.probe(client).members()) {
            Optional<Endpoint> endpoint = member.endpoint().filter(_ -> member.healthy());
            if (endpoint.isPresent()) {
                Matcher found = SNAPSHOTS.matcher(client.metrics(endpoint.get()));
                snapshots.put(endpoint.get(), found.find() ? Long.parseLong(found.group(1)) : 0);
            }
        }
        return snapshots;
    }
}
