package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;

/** Finds members that were added but have not joined. Their process may be running. */
final class UnstartedMemberCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.UNSTARTED) {
                findings.warning(
                        member.name(),
                        "the member was added at "
                                + String.join(",", member.member().peerUrls()) + ", but has not joined yet",
                        "recover");
            }
        }
    }
}
