package dev.quorate.change.recovery;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.plan.Obstacles;

/**
 * What to do after a recovery has failed. Once the new cluster is on record as verified, no advice replaces its data.
 *
 * @param started whether the new cluster has been verified, and may have accepted writes
 */
record FailureAdvice(String cluster, boolean started) {

    static FailureAdvice of(KnownCluster cluster) {
        return new FailureAdvice(cluster.name(), mayHaveStarted(cluster));
    }

    /** An unreadable record must not hide the failure that is being explained. */
    private static boolean mayHaveStarted(KnownCluster cluster) {
        try {
            return RecoveryRecord.read(cluster.clusterDirectory())
                    .filter(RecoveryRecord::verified)
                    .isPresent();
        } catch (OperatorException _) {
            return true;
        }
    }

    /** Adds what to do if a host does not come back. With {@code --without}, a recovery begins again. */
    FailureException explained(FailureException failure) {
        Failure found = failure.failure();
        if (found.exitCode() != Obstacles.UNSEEN) {
            return failure;
        }
        String advice = started ? toKeepNewCluster(cluster) : "exclude its member with --without NAME";
        Hint hint = found.next().plus("; ", "if a host is permanently lost, " + advice);
        return new OperatorException(found.withHint(hint), failure);
    }

    /** A member can get its data back after a recovery has begun. No member is started while that recovery is on record. */
    static String forIntactMajority(KnownCluster cluster) {
        String advice = cluster.clusterDirectory().has(StateFile.RECOVERY)
                ? "run 'recover abort %1$s' and then 'recover %1$s'"
                : "start the members: cluster up %s --start-only";
        return advice.formatted(cluster.name());
    }

    static String toKeepNewCluster(String cluster) {
        return "run 'recover abort %1$s', which keeps the new cluster and its writes, and then 'recover %1$s'"
                .formatted(cluster);
    }

    /** For a member that the recovery has left stopped. */
    String forStoppedMember() {
        return started
                ? "run the same command again to continue the recovery"
                : "run the same command again, or run 'recover abort %s' to return to the old data".formatted(cluster);
    }
}
