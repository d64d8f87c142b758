package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds members that belong to another cluster. */
final class ClusterIdCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        cluster.state().split().ifPresent(split -> findings.blocker(split, "recover"));
        for (MemberReadings member : cluster.members()) {
            boolean other = member.status()
                    .map(status ->
                            status.header().clusterId() != cluster.state().clusterId())
                    .orElse(false);
            if (other) {
                findings.blocker(
                        member.name(),
                        "this member belongs to a different cluster than the other members",
                        "check its data directory and initial-cluster-token, then run member replace " + member.name());
            }
        }
    }
}
