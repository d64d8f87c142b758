package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.failure.Failure;
import dev.quorate.finding.Findings;
import dev.quorate.health.MemberState;
import dev.quorate.health.Role;

/** Finds members that do not answer (alert {@code etcdMembersDown}). */
final class MemberDownCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.UNREACHABLE) {
                String why = member.failure().map(Failure::what).orElse("it does not answer");
                findings.warning(
                        member.name(),
                        why,
                        "host logs " + member.name() + "; if its host is lost: member replace " + member.name());
            }
        }
    }
}
