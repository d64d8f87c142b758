package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.doctor.reading.MemberReadings;
import dev.quorate.finding.Findings;

/** Finds members that belong to another cluster. */
final class ClusterIdCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            boolean other = member.status()
                    .map(status ->
                            status.header().clusterId() != cluster.state().clusterId())
                    .orElse(false);
            if (other) {
                findings.blocker(
                        member.name(),
                        "it answers for another cluster than the others",
                        "check its data directory and initial-cluster-token, then member replace " + member.name());
            }
        }
    }
}
