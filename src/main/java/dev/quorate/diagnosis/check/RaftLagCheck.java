package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.EndpointStatus;
import dev.quorate.diagnosis.reading.MemberReadings;
import dev.quorate.kernel.finding.Findings;

/** Finds members that are far behind the leader. */
final class RaftLagCheck implements DoctorCheck {

    /**
     * A member that is this many entries behind refuses requests ({@code maxGapBetweenApplyAndCommitIndex} in etcd's
     * server).
     */
    private static final long TOO_FAR_BEHIND = 5000;

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        long newest = cluster.state().raftIndex().orElse(0);
        for (MemberReadings member : cluster.members()) {
            long applied = member.status().map(EndpointStatus::raftAppliedIndex).orElse(newest);
            if (newest - applied > TOO_FAR_BEHIND) {
                findings.warning(
                        member.name(),
                        "the member is " + (newest - applied) + " entries behind the leader",
                        "check the member's disk and network");
            }
        }
    }
}
