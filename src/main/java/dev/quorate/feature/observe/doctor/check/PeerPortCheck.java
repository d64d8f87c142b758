package dev.quorate.feature.observe.doctor.check;

import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;

/** Finds hosts that cannot connect to the peer port of a running member. A member that is down is reported once, elsewhere. */
final class PeerPortCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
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
