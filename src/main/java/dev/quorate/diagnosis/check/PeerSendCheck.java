package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds members that cannot send to a running member (alert {@code etcdMembersDown}). */
final class PeerSendCheck implements DoctorCheck {

    /** Ignores members that do not respond, since another check reports them. */
    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Set<String> answering = cluster.state().members().stream()
                .filter(MemberState::healthy)
                .map(member -> member.member().hexId())
                .collect(Collectors.toSet());
        for (MemberReadings member : cluster.members()) {
            double perSecond = member.metrics()
                    .map(period -> period.risePerSecond(
                            "etcd_network_peer_sent_failures_total", sample -> answering.contains(sample.label("To"))))
                    .orElse(0.0);
            if (perSecond > 0.01) {
                findings.warning(
                        member.name(),
                        "the member cannot send messages to another member",
                        "check the peer port and the peer certificates: host logs --hosts " + member.name());
            }
        }
    }
}
