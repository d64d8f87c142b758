package dev.quorate.change.recovery;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.change.operation.OperationContext;
import dev.quorate.cluster.identity.ClusterRecord;
import dev.quorate.cluster.identity.RecordCopies;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.format.datadir.DataDirectories;
import java.util.Optional;

/**
 * How far a recovery raises the revision. A watcher that has seen a higher revision than the new cluster's gets neither events
 * nor an error, so the amount is added to the highest revision that the old cluster is known to have had.
 *
 * @param amount 0 for no bump
 * @param highest that revision
 * @param version of etcd on the members
 */
record RevisionBump(long amount, long highest, EtcdVersion version) {

    /** The highest revision in the databases of the members and on record. What cannot be read does not stop a recovery. */
    static long highestIn(OperationContext context) throws InterruptedException {
        long highest = RevisionRecord.of(context.clusterDirectory())
                .map(RevisionRecord::revision)
                .orElse(0L);
        for (long revision : new ParallelWork(context.reached().size())
                .all(OperationContext.nodes(context.reached()), RevisionBump::revisionOf)) {
            highest = Math.max(highest, revision);
        }
        highest = Math.max(
                highest,
                RecordCopies.read(context.clusterDirectory(), OperationContext.nodes(context.reached()))
                        .newest()
                        .map(ClusterRecord::revision)
                        .orElse(0L));
        return highest;
    }

    private static long revisionOf(Node node) throws InterruptedException {
        try {
            return DataDirectories.on(node.host()).revision(node.dataDirectory());
        } catch (OperatorException _) {
            return 0;
        }
    }

    private boolean isMade() {
        return amount > 0 && RestoreTool.bumps(version);
    }

    /** The revision of the new cluster, if its data ends at {@code newest}. It leaves room for later revisions. */
    long raised(long newest) {
        long base = Math.max(newest, highest);
        return isMade() ? base + Math.min(amount, (Long.MAX_VALUE - base) / 2) : newest;
    }

    /** For the plan, which must not change with every write. */
    String text() {
        return isMade()
                ? "with the revision raised %d above the highest known revision".formatted(amount)
                : "without raising the revision";
    }

    /** For the result of a recovery, which otherwise names only the old revision. */
    String outcome(long newest) {
        return warning()
                .orElseGet(() -> "the revision was raised to %d, so that clients that watch keys reload them"
                        .formatted(raised(newest)));
    }

    Optional<String> warning() {
        String reason = amount == 0
                ? "the revision is not raised"
                : "etcd %s cannot raise the revision (this requires 3.4.27, 3.5.10 or newer)".formatted(version);
        return isMade()
                ? Optional.empty()
                : Optional.of(
                        reason
                                + ", so clients may see it decrease; restart all clients that watch keys, or they will miss writes");
    }
}
