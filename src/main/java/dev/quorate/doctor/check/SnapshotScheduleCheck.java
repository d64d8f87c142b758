package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.HostReading;
import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.provision.schedule.ScheduleStatus;
import java.util.Map;

/** Finds snapshot schedules that have failed, are stopped, are overdue or lack a member. */
final class SnapshotScheduleCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        Map<String, HostReading> hosts = cluster.hosts().answers();
        hosts.forEach((member, host) -> ScheduleStatus.problemOf(
                        host.schedule(), hosts.values().stream().map(HostReading::schedule))
                .ifPresent(problem -> findings.warning(
                        member,
                        "snapshot schedule: " + problem,
                        "fix the cause, then run snapshot schedule again with the same flags")));
    }
}
