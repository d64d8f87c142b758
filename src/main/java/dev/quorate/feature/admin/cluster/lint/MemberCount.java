package dev.quorate.feature.admin.cluster.lint;

import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.kernel.finding.Check;
import dev.quorate.kernel.finding.Findings;
import dev.quorate.model.spec.ClusterSpec;

/** Checks the number of members. */
final class MemberCount implements Check<ClusterSpec> {

    private static final int MOST = 7;
    private static final String SUMS = "; see quorum table";

    @Override
    public void check(ClusterSpec spec, Findings findings) {
        int count = spec.members().size();
        Quorum votes = new Quorum(count, count);
        if (count == 1) {
            findings.warning("members", "one member tolerates no failure", "use three, which tolerate one" + SUMS);
        } else if (count == 2) {
            findings.warning(
                    "members",
                    "two members tolerate no failure, like one, and double the risk",
                    "use three, which tolerate one" + SUMS);
        } else if (count % 2 == 0) {
            findings.warning("members", even(votes), "use " + (count - 1) + " or " + (count + 1) + " members" + SUMS);
        }
        if (count > MOST) {
            findings.warning(
                    "members",
                    count + " members: each write waits for " + votes.needed() + " of them",
                    "use 5, or at most 7" + SUMS);
        }
    }

    private static String even(Quorum votes) {
        int fewer = votes.voters() - 1;
        Quorum smaller = new Quorum(fewer, fewer);
        return "%d members tolerate the loss of %d, like %d, but each write needs %d votes instead of %d"
                .formatted(votes.voters(), votes.toleranceAtBest(), fewer, votes.needed(), smaller.needed());
    }
}
