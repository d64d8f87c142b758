package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.feature.observe.doctor.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.Role;

/** Finds members that know no leader (alert {@code etcdNoLeader}). */
final class NoLeaderCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            if (member.state().role() == Role.LEADERLESS) {
                findings.blocker(member.name(), "it has no leader, so it cannot serve clients", "recover");
            }
        }
    }
}
