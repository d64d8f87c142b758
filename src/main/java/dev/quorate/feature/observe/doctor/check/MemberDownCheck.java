package dev.quorate.feature.observe.doctor.check;

import dev.quorate.base.failure.Failure;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import dev.quorate.session.health.Role;

/** Finds members that do not answer (alert {@code etcdMembersDown}). */
final class MemberDownCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberState member : cluster.state().members()) {
            if (member.role() == Role.UNREACHABLE) {
                String why = member.failure().map(Failure::what).orElse("it does not answer");
                if (cluster.state().hides(member)) {
                    findings.note(
                            member.name(),
                            "it may serve, but cannot be seen from here: " + why,
                            "to check it, name an endpoint of it that can be reached");
                } else {
                    findings.warning(member.name(), why, "recover");
                }
            }
        }
    }
}
