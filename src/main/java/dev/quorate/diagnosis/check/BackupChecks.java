package dev.quorate.diagnosis.check;

import dev.quorate.backup.destination.BackupProgress;
import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.base.time.DurationText;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.kernel.output.Quoting;
import dev.quorate.session.health.V2Keys;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Checks of the backups. They cannot see backups that other tools make. */
public final class BackupChecks {

    /** A day, and time for a daily snapshot to be late. */
    private static final Duration TOO_OLD = Duration.ofHours(26);

    private BackupChecks() {}

    /** Warns if no backup is known. It cannot see backups made by other tools, so this is never a blocker. */
    public static void missingBackup(ExaminedCluster cluster, Findings findings) {
        // A continuous backup that cannot be read is unknown, and has a finding of its own.
        if (cluster.backups().isEmpty() && cluster.continuous().isEmpty()) {
            findings.warning(
                    "no snapshot or continuous backup of this cluster was found",
                    "run 'snapshot save', or 'snapshot schedule'; if another tool creates the backups, add"
                            + " --mute no-backup");
        }
    }

    /** Finds a cluster whose newest backup is old. It cannot see backups made by other tools. */
    public static void backupAge(ExaminedCluster cluster, Findings findings) {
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

    /** Shows how far each continuous backup is, and finds those that have stopped. */
    public static void continuousBackup(ExaminedCluster cluster, Findings findings) {
        for (BackupProgress backup : cluster.continuous()) {
            if (backup.problem().isPresent()) {
                findings.blocker(backup.text(), backup.remedy());
            } else {
                findings.note(
                        backup.text(),
                        "to verify that it can be restored, run snapshot drill " + Quoting.of(backup.destination()));
            }
        }
    }

    /** Finds keys of the v2 API, which no snapshot contains. */
    public static void v2Keys(ExaminedCluster cluster, Findings findings) {
        cluster.store().v2Keys().finding().ifPresent(text -> findings.warning(text, V2Keys.REMEDY));
    }

    /** Finds snapshot schedules that have failed, are stopped, are overdue or lack a member. */
    public static void snapshotSchedule(ExaminedCluster cluster, Findings findings) {
        Map<String, Readings.HostFiles> hosts = cluster.hosts().answers();
        hosts.forEach((member, host) -> ScheduleStatus.problemOf(
                        host.schedule(), hosts.values().stream().map(Readings.HostFiles::schedule))
                .ifPresent(problem -> findings.warning(
                        member,
                        "snapshot schedule: " + problem,
                        "fix the cause, then run snapshot schedule again with the same flags")));
    }
}
