package dev.quorate.diagnosis.check;

import dev.quorate.base.time.DurationText;
import dev.quorate.kernel.finding.Findings;
import java.time.Duration;
import java.util.Optional;

/** Finds a cluster whose newest backup is old. It cannot see backups made by other tools. */
final class BackupAgeCheck implements DoctorCheck {

    /** A day, and time for a daily snapshot to be late. */
    private static final Duration TOO_OLD = Duration.ofHours(26);

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        if (!hasRecentBackup(cluster)) {
            age(cluster)
                    .ifPresent(old -> findings.warning(
                            "the newest known snapshot is " + DurationText.rough(old) + " old",
                            "run 'snapshot save', or 'snapshot schedule' to save snapshots regularly"));
        }
    }

    static boolean hasRecentBackup(ExaminedCluster cluster) {
        return age(cluster).filter(age -> age.compareTo(TOO_OLD) <= 0).isPresent();
    }

    private static Optional<Duration> age(ExaminedCluster cluster) {
        return cluster.backups().stream().map(KnownBackup::age).min(Duration::compareTo);
    }
}
