package dev.quorate.diagnosis.check;

import dev.quorate.kernel.finding.Findings;

/** Finds an even number of voting members. */
final class EvenVotersCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        int voters = cluster.state().votes().voters();
        if (cluster.state().quorum() && !cluster.state().behindProxy() && voters > 1 && voters % 2 == 0) {
            findings.note(
                    voters + " voting members tolerate no more failures than "
                            + (voters == 2 ? "one member does" : (voters - 1) + " members do"),
                    "add a member with cluster grow, or remove one with cluster shrink");
        }
    }
}
