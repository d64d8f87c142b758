package dev.quorate.doctor.check;

import dev.quorate.doctor.reading.LivingCluster;
import dev.quorate.finding.Findings;

/** Finds an even number of voting members. */
final class EvenVotersCheck implements DoctorCheck {

    @Override
    public void check(LivingCluster cluster, Findings findings) {
        int voters = cluster.state().votes().voters();
        if (voters > 1 && voters % 2 == 0) {
            findings.note(
                    voters + " voting members survive no more failures than " + (voters - 1),
                    "cluster grow or cluster shrink by one");
        }
    }
}
