package dev.quorate.diagnosis.check;

import dev.quorate.backup.schedule.ScheduleStatus;
import dev.quorate.diagnosis.reading.Readings;
import dev.quorate.kernel.finding.Findings;
import java.util.Map;

/** Finds snapshot schedules that have failed, are stopped, are overdue or lack a member. */
final class SnapshotScheduleCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Map<String, Readings.HostFiles> hosts = cluster.hosts().answers();
        hosts.forEach((member, host) -> ScheduleStatus.problemOf(
                        host.schedule(), hosts.values().stream().map(Readings.HostFiles::schedule))
                .ifPresent(problem -> findings.warning(
                        member,
                        "snapshot schedule: " + problem,
                        "fix the cause, then run snapshot schedule again with the same flags")));
    }
}
