package dev.quorate.feature.observe.doctor.check;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.feature.observe.doctor.reading.ExaminedCluster;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.session.health.MemberState;
import java.util.stream.Collectors;

/** Finds a lost quorum, or one that the next failure ends (alert {@code etcdInsufficientMembers}). */
final class QuorumMarginCheck implements DoctorCheck {

    @Override
    public void check(ExaminedCluster cluster, Findings findings) {
        Quorum votes = cluster.state().votes();
        String counted = votes.healthy() + " of " + votes.voters() + " voting members are healthy, " + votes.needed()
                + " are needed";
        if (!cluster.state().quorum()) {
            findings.blocker(
                    "no quorum, nothing can be written: " + counted,
                    "restart " + absentVoters(cluster) + "; recover finds out how");
        } else if (votes.present() && votes.unhealthy() > 0 && votes.tolerance() == 0) {
            findings.warning(
                    "one more failure stops the cluster: " + counted, "restart or replace " + absentVoters(cluster));
        }
    }

    private static String absentVoters(ExaminedCluster cluster) {
        return cluster.state().members().stream()
                .filter(member -> member.votes() && !member.healthy())
                .map(MemberState::name)
                .collect(Collectors.joining(", "));
    }
}
