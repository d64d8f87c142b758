package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;

/** Finds learners that were not promoted. */
final class LearnerCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.LEARNER
                    && member.member().learner()
                    && cluster.state().quorum()) {
                findings.warning(
                        member.name(),
                        "this member is a learner, so it does not vote",
                        "run member promote " + member.name());
            }
        }
    }
}
