package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.change.node.Node;
import dev.quorate.format.datadir.DataDirectory;
import java.util.ArrayList;
import java.util.List;

/** How far an interrupted recovery has got. */
public enum RecoveryPhase {
    /** All members have their old data. */
    PREPARING,
    /** Some members have their new data or none, and others do not have their new data yet. */
    REPLACING,
    /** All members have their new data. */
    STARTING,
    /** The new cluster was verified, and only temporary files are left. */
    VERIFIED,
    /** A member continues on its original data. The command checks each time that the cluster is lost. */
    IN_PLACE,
    /** It cannot be continued: the same line would begin a new recovery. */
    OBSOLETE,
    /** Like {@link #OBSOLETE}, but it stopped while {@link #REPLACING}. */
    OBSOLETE_WHILE_REPLACING;

    /**
     * What a host has of a recovery.
     *
     * @param touched whether its old data was moved aside or replaced
     * @param lost whether its member has no data that etcd can start with
     */
    record OnHost(StagedData.Progress progress, boolean touched, boolean lost) {
        static OnHost of(Node node, RecoveryRecord record) throws InterruptedException {
            StagedData staged = new StagedData(node, record.mark());
            StagedData.Progress progress = staged.progress();
            boolean replaced = progress == StagedData.Progress.REPLACED;
            boolean lost = node.host().files().stat(node.data()).isEmpty()
                    || ((replaced || record.verified()) && isDamaged(node));
            return new OnHost(progress, replaced || !staged.parked().isEmpty(), lost);
        }

        private static boolean isDamaged(Node node) throws InterruptedException {
            return !node.status().alive()
                    && node.readData().filter(DataDirectory::startable).isEmpty();
        }
    }

    /** What this phase becomes when the recovery can no longer be continued. */
    RecoveryPhase obsolete() {
        return this == REPLACING ? OBSOLETE_WHILE_REPLACING : OBSOLETE;
    }

    /** Asks the hosts of {@code nodes}. */
    static RecoveryPhase of(RecoveryRecord record, List<Node> nodes) throws InterruptedException {
        List<OnHost> hosts = new ArrayList<>();
        for (Node node : nodes) {
            hosts.add(OnHost.of(node, record));
        }
        return of(record.verified(), hosts);
    }

    /**
     * If a member has lost its data after all got theirs, that is a new disaster: the new cluster may have served, and continuing
     * would bring back older data than the other members have.
     */
    static RecoveryPhase of(boolean verified, List<OnHost> hosts) {
        boolean lost = hosts.stream().anyMatch(OnHost::lost);
        if (verified) {
            return lost ? OBSOLETE : VERIFIED;
        }
        List<StagedData.Progress> progress =
                hosts.stream().map(OnHost::progress).toList();
        if (progress.contains(StagedData.Progress.REPLACED) && !progress.contains(StagedData.Progress.RESTORED)) {
            return lost || progress.contains(StagedData.Progress.NOTHING) ? OBSOLETE : STARTING;
        }
        return hosts.stream().anyMatch(OnHost::touched) ? REPLACING : PREPARING;
    }
}
