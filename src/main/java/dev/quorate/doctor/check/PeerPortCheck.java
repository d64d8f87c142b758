package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;
import dev.quorate.health.MemberState;

/** Finds hosts that cannot connect to the peer port of a running member. A member that is down is reported once, elsewhere. */
final class PeerPortCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        cluster.hosts().answers().forEach((member, host) -> {
            for (MemberState peer : cluster.state().members()) {
                if (peer.status().isPresent() && host.unreachablePeers().contains(peer.name())) {
                    findings.warning(
                            member,
                            "its host cannot connect to " + peer.name() + " at "
                                    + String.join(",", peer.member().peerUrls()),
                            "check the firewalls and the route between the two hosts");
                }
            }
        });
    }
}
