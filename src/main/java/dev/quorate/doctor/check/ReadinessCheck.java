package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.doctor.reading.MemberReadings;
import dev.quorate.finding.Findings;

/** Finds members whose own health checks fail. */
final class ReadinessCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            member.unready()
                    .ifPresent(
                            why -> findings.warning(member.name(), "not ready: " + why, "host logs " + member.name()));
        }
    }
}
