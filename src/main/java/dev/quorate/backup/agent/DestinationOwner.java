package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.KeyValue;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.BackupKeys;
import dev.quorate.backup.destination.Series;
import dev.quorate.backup.destination.SeriesEnd;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.changes.ChangeHeader;
import dev.quorate.format.changes.KeyDigest;
import dev.quorate.kernel.output.Quoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides whether a cluster may begin a new series in a destination: only the cluster that it has, or a recovered successor. */
final class DestinationOwner {
    /** How many keys of the cluster are looked for in the backup. */
    private static final int SAMPLE = 100_000;

    /** A running agent tries again every second, and the search reads the whole backup. */
    private static final Duration SEARCH_PAUSE = Duration.ofSeconds(30);

    private final BackupAgentTools tools;
    private long searchedCluster;
    private long searchedAt;

    DestinationOwner(BackupAgentTools tools) {
        this.tools = tools;
    }

    /**
     * @param agent see {@link ChangeHeader#agent}
     * @throws OperatorException if the destination belongs to another cluster
     */
    void require(BackupDestination destination, ResponseHeader cluster, String agent) throws InterruptedException {
        List<SeriesEnd> ends = new ArrayList<>();
        for (Series series : destination.series()) {
            destination.end(series).ifPresent(ends::add);
        }
        if (ends.isEmpty() || isOwner(destination, ends, cluster, agent)) {
            return;
        }
        ChangeHeader owner = ends.getLast().header();
        String hint = "choose another destination for this cluster";
        throw OperatorException.of(
                ExitCode.ERROR,
                ("%s contains the backup of %s (cluster ID %x), but %s (cluster ID %x) is a different"
                                + " cluster and was not recovered from it")
                        .formatted(
                                destination.location(),
                                owner.cluster(),
                                owner.clusterId(),
                                tools.cluster(),
                                cluster.clusterId()),
                owner.cluster().equals(tools.cluster())
                        ? hint
                        : hint + "; if it was restored from this backup, connect to it under the name "
                                + Quoting.of(owner.cluster()) + " (a context, or --name)");
    }

    private boolean isOwner(BackupDestination destination, List<SeriesEnd> ends, ResponseHeader cluster, String agent)
            throws InterruptedException {
        ChangeHeader owner = ends.getLast().header();
        boolean sameName = owner.cluster().equals(tools.cluster());
        if (owner.clusterId() == cluster.clusterId()) {
            // etcd derives the ID from the configuration, so two clusters with default settings have the same one.
            return sameName || sharesKeys(destination, ends, cluster);
        }
        boolean recorded = tools.record()
                .get()
                .filter(record -> record.clusterId() == cluster.clusterId()
                        && record.retired().contains(owner.clusterId()))
                .isPresent();
        if (recorded || !sameName) {
            return recorded;
        }
        if (owner.agent().equals(agent)) {
            // A recovery raises the revision. It may restore a point from which no key is left in the backup.
            return cluster.revision() > ends.getLast().position().revision() || sharesKeys(destination, ends, cluster);
        }
        boolean predecessor = ends.stream().anyMatch(end -> end.header().clusterId() == cluster.clusterId());
        return !predecessor && sharesKeys(destination, ends, cluster);
    }

    /** Whether the backup has a key of the cluster with the same value, version and revisions. A restore keeps all of these. */
    private boolean sharesKeys(BackupDestination destination, List<SeriesEnd> ends, ResponseHeader cluster)
            throws InterruptedException {
        if (searchedCluster == cluster.clusterId() && System.nanoTime() - searchedAt < SEARCH_PAUSE.toNanos()) {
            return false;
        }
        Set<Long> sample = sample(
                ends.stream().mapToLong(end -> end.position().revision()).max().orElse(0));
        try (BackupKeys keys = new BackupKeys(tools.stateDirectory())) {
            for (Series series :
                    sample.isEmpty() ? List.<Series>of() : destination.series().reversed()) {
                if (destination.comparison(series, keys).loadLatest().isPresent() && keys.containsAny(sample)) {
                    return true;
                }
            }
        }
        searchedCluster = cluster.clusterId();
        searchedAt = System.nanoTime();
        return false;
    }

    /** The hashes of keys of the cluster that were last modified at or before {@code revision}. */
    private Set<Long> sample(long revision) {
        Set<Long> hashes = new HashSet<>();
        try (RangePages pages = tools.client().get().keys().pages(RangeRequest.of(KeyRange.all()))) {
            for (KeyValue key : pages.keyValues()) {
                if (key.modRevision() <= revision && hashes.add(KeyDigest.hash(key)) && hashes.size() == SAMPLE) {
                    break;
                }
            }
        }
        return hashes;
    }
}
