package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;

/** Checks the number of members. */
final class MemberCount implements Check<ClusterSpec> {

    private static final int MAX_COUNT = 7;
    private static final String SUMS = "; to compare cluster sizes, run 'quorum table'";

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        int count = spec.members().size();
        Quorum votes = new Quorum(count, count);
        if (count == 1) {
            findings.warning(
                    "members",
                    "a cluster with one member cannot tolerate any failure",
                    "use three members, which can tolerate one failure" + SUMS);
        } else if (count == 2) {
            findings.warning(
                    "members",
                    "a cluster with two members cannot tolerate any failure, and is twice as likely to fail as"
                            + " a single member",
                    "use three members, which can tolerate one failure" + SUMS);
        } else if (count % 2 == 0) {
            findings.warning("members", even(votes), "use " + (count - 1) + " or " + (count + 1) + " members" + SUMS);
        }
        if (count > MAX_COUNT) {
            findings.warning(
                    "members",
                    "with " + count + " members, each write must wait for " + votes.needed() + " of them",
                    "use 5 members, or at most 7" + SUMS);
        }
    }

    private static String even(Quorum votes) {
        int fewer = votes.voters() - 1;
        Quorum smaller = new Quorum(fewer, fewer);
        return ("%d members can tolerate the loss of %d, the same as %d, but each write needs %d votes"
                        + " instead of %d")
                .formatted(votes.voters(), votes.toleranceAtBest(), fewer, votes.needed(), smaller.needed());
    }
}
