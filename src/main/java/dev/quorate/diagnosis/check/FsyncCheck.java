package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds disks that are slow to sync the write-ahead log (both alerts {@code etcdHighFsyncDurations}). */
final class FsyncCheck implements MemberCheck {

    private static final LatencyLimits LIMITS =
            new LatencyLimits("etcd_disk_wal_fsync_duration_seconds", 0.010, 0.5, 1);

    @Override
    public void check(MemberReadings member, Findings findings) {
        LIMITS.exceeded(member, _ -> true)
                .ifPresent(
                        slow -> findings.add(
                                slow.finding(
                                        "slow disk: WAL fsync takes up to " + slow.time()
                                                + " (it should stay below 10 ms)",
                                        "give etcd a dedicated SSD, and check what else writes to the disk; first rule out a lack of CPU on the host, which looks the same")));
    }
}
