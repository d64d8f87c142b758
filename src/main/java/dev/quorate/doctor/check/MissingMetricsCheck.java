package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.doctor.reading.MemberReadings;
import dev.quorate.finding.Findings;

/** Reports members for which the checks that need metrics could not run. */
final class MissingMetricsCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            if (member.status().isPresent() && member.metrics().isEmpty()) {
                findings.note(
                        member.name(),
                        "its metrics cannot be read, so latencies and error rates were not checked",
                        "try a longer --command-timeout; check that /metrics is served at its client URL");
            }
        }
    }
}
