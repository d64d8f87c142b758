package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds disks that are slow to commit the database (alert {@code etcdHighCommitDurations}). */
final class CommitCheck implements MemberCheck {

    private static final LatencyLimits LIMITS =
            new LatencyLimits("etcd_disk_backend_commit_duration_seconds", 0.025, 0.25, LatencyLimits.NEVER);

    @Override
    public void check(MemberReadings member, Findings findings) {
        LIMITS.exceeded(member, _ -> true)
                .ifPresent(
                        slow -> findings.add(
                                slow.finding(
                                        "slow disk: a database commit takes up to " + slow.time()
                                                + " (it should stay below 25 ms)",
                                        "give etcd a dedicated SSD, and check what else writes to the disk; first rule out a lack of CPU on the host, which looks the same")));
    }
}
