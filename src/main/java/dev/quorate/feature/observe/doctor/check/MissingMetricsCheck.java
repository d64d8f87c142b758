package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Reports members for which the checks that need metrics could not run. */
final class MissingMetricsCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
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
