package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.health.MemberState;
import dev.quorate.health.Role;

/** Finds members that were added but have never started. */
final class UnstartedMemberCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.UNSTARTED) {
                findings.warning(
                        member.name(),
                        "it was added at " + String.join(",", member.member().peerUrls()) + " and has never started",
                        "start it, or take it out: member remove "
                                + member.member().hexId());
            }
        }
    }
}
