package dev.quorate.feature.observe.doctor.check;

import dev.quorate.base.time.DurationText;
import dev.quorate.change.backup.BackupProgress;
import dev.quorate.change.schedule.ScheduleStatus;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a cluster without a recent snapshot, on this machine or from a schedule. It cannot see backups made by other tools. */
final class BackupAgeCheck implements DoctorCheck {

    /** A day, and time for a daily snapshot to be late. */
    private static final Duration TOO_OLD = Duration.ofHours(26);

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Stream<Duration> scheduled = cluster.hosts().answers().values().stream()
                .flatMap(host -> host.schedule().flatMap(ScheduleStatus::age).stream());
        Stream<Duration> local =
                cluster.data().lastSnapshot().stream().map(saved -> Duration.between(saved, cluster.time()));
        Stream<Duration> continuous = cluster.data().continuous().stream()
                .filter(backup -> backup.position().isPresent())
                .map(BackupProgress::lag);
        Optional<Duration> age =
                Stream.of(scheduled, local, continuous).flatMap(ages -> ages).min(Duration::compareTo);
        String remedy = "snapshot save; snapshot schedule saves them regularly";
        if (age.isEmpty() && cluster.hosts().remote()) {
            findings.note("no snapshot of this cluster was found", remedy);
        }
        age.filter(old -> old.compareTo(TOO_OLD) > 0)
                .ifPresent(old -> findings.warning(
                        "the newest snapshot that was found is " + DurationText.rough(old) + " old", remedy));
    }
}
