package dev.quorate.diagnosis.check;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.finding.Findings;

/** Finds a quorum that the next failure ends (alert {@code etcdInsufficientMembers}). */
final class QuorumMarginCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Quorum votes = cluster.state().votes();
        String counted = votes.healthy() + " of " + votes.voters() + " voting members are healthy, and quorum is "
                + votes.needed();
        if (votes.present() && !cluster.state().partlyHidden() && votes.unhealthy() > 0 && votes.tolerance() == 0) {
            findings.warning("the cluster cannot tolerate another failure: " + counted, "recover");
        }
    }
}
