package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.health.MemberState;
import dev.quorate.health.Role;

/** Finds learners that were not promoted. */
final class LearnerCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.LEARNER) {
                findings.warning(member.name(), "it is a learner: it has no vote", "member promote " + member.name());
            }
        }
    }
}
