package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.provision.schedule.ScheduleStatus;

/** Finds snapshot schedules that have failed, are stopped or are overdue. */
final class SnapshotScheduleCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        cluster.hosts()
                .answers()
                .forEach((member, host) -> host.schedule()
                        .flatMap(ScheduleStatus::problem)
                        .ifPresent(problem -> findings.warning(
                                member,
                                "snapshot schedule: " + problem,
                                "fix the cause, then run snapshot schedule again with the same flags")));
    }
}
