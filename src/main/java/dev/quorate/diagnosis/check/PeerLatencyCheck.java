package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;

/** Finds slow connections between members (alert {@code etcdMemberCommunicationSlow}). */
final class PeerLatencyCheck implements DoctorCheck {

    private static final LatencyLimits LIMITS = new LatencyLimits(
            "etcd_network_peer_round_trip_time_seconds", LatencyLimits.NEVER, 0.15, LatencyLimits.NEVER);

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        for (MemberReadings member : cluster.members()) {
            for (MemberState peer : cluster.state().members()) {
                LIMITS.exceeded(
                                member,
                                sample ->
                                        sample.label("To").equals(peer.member().hexId()))
                        .ifPresent(
                                slow -> findings.add(
                                        slow.finding(
                                                "slow network: a round trip to " + peer.name() + " takes up to "
                                                        + slow.time(),
                                                "check the network between the hosts; if they are far apart, increase heartbeat-interval")));
            }
        }
    }
}
