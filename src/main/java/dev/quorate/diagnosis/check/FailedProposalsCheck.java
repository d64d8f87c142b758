package dev.quorate.diagnosis.check;

import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds writes that fail in raft (alert {@code etcdHighNumberOfFailedProposals}). */
final class FailedProposalsCheck implements MemberCheck {

    @Override
    public void check(MemberReadings member, Findings findings) {
        double perSecond = member.metrics()
                .map(period -> period.risePerSecond("etcd_server_proposals_failed_total", sample -> true))
                .orElse(0.0);
        if (perSecond > 5) {
            findings.warning(
                    member.name(),
                    Math.round(perSecond) + " write proposals per second are failing",
                    "the member has probably lost its leader or quorum for a while; run status");
        }
    }
}
