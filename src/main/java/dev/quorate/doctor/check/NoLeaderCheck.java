package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.doctor.reading.MemberReadings;
import dev.quorate.finding.Findings;
import dev.quorate.health.Role;

/** Finds members that know no leader (alert {@code etcdNoLeader}). */
final class NoLeaderCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            if (member.state().role() == Role.LEADERLESS) {
                findings.blocker(member.name(), "it has no leader, so it cannot serve clients", "recover");
            }
        }
    }
}
