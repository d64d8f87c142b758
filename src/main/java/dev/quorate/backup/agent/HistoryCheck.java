package dev.quorate.backup.agent;

import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.adapter.etcd.RangePages;
import dev.quorate.adapter.etcd.RangeRequest;
import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.adapter.etcd.WatchRequest;
import dev.quorate.adapter.etcd.Watches;
import dev.quorate.backup.destination.BackupDestination;
import dev.quorate.backup.destination.BackupKeys;
import dev.quorate.backup.destination.SeriesComparison;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.format.changes.KeyDigest;
import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a cluster still has the history that a series has saved. A cluster that was restored with etcdutl can have the
 * same ID and the same revisions, so all its keys are compared with those of the backup.
 */
final class HistoryCheck implements AutoCloseable {
    /** After a shorter pause with the same etcd process, only the last revision is compared, which the watch does. */
    private static final Duration SHORT_INTERRUPTION = Duration.ofSeconds(30);

    private final BackupAgentTools tools;
    private OptionalLong lastContact = OptionalLong.empty();

    /** A watch of a key that nobody writes. A restore needs a restart of etcd, which interrupts it. */
    private volatile Watches.@Nullable Watch witness;

    HistoryCheck(BackupAgentTools tools) {
        this.tools = tools;
    }

    /** Forgets what was confirmed. Whatever is read after this is of one history, as long as {@link #requireConnected} passes. */
    void begin() {
        close();
        lastContact = OptionalLong.empty();
        var request = new WatchRequest(KeyRange.single(Bytes.wrap(new byte[] {0, 0})), 0, false, false);
        witness = tools.client().get().watches().open(request, _ -> {});
    }

    /** @param other another watch whose answers are about to be trusted */
    void requireConnected(Watches.@Nullable Watch other) {
        if (!isConnected() || (other != null && !other.isUninterrupted())) {
            close();
            throw OperatorException.of(ExitCode.ERROR, "the connection to the cluster was interrupted");
        }
    }

    private boolean isConnected() {
        Watches.Watch watch = witness;
        return watch != null && watch.isUninterrupted();
    }

    @Override
    public void close() {
        Watches.Watch watch = witness;
        if (watch != null) {
            watch.close();
        }
    }

    /** Records that the cluster had the saved history at this value of {@link System#nanoTime}. */
    void confirmedAt(long nanoTime) {
        lastContact = OptionalLong.of(nanoTime);
    }

    /**
     * @param cluster its answer to a linearizable read
     * @return where to continue
     * @throws GapException if the cluster has another history, or the backup is too damaged to compare
     */
    Continuation require(BackupDestination destination, Continuation from, ResponseHeader cluster)
            throws InterruptedException {
        requireId(from.snapshot().clusterId(), cluster);
        requireRevision(from.position().revision(), cluster);
        boolean recent =
                lastContact.isPresent() && System.nanoTime() - lastContact.getAsLong() < SHORT_INTERRUPTION.toNanos();
        if (recent && isConnected()) {
            return from;
        }
        begin();
        if (isCompacted(from.position().revision())) {
            return from; // The watch reports a compaction, with its revision.
        }
        try (BackupKeys keys = new BackupKeys(tools.stateDirectory())) {
            SeriesComparison.Loaded saved = destination
                    .comparison(destination.newest().orElseThrow(), keys)
                    .loadLatest()
                    .orElseThrow(
                            () -> new GapException(
                                    "the backup could not be compared with the cluster, because files were missing or damaged"));
            requireRevision(saved.revision(), cluster);
            if (!keys.digest().equals(digestAt(saved.revision()))) {
                throw otherHistory(saved.revision());
            }
            confirmedAt(System.nanoTime());
            return saved.base().equals(from.snapshot().name()) ? from : from.needingSnapshot();
        }
    }

    private KeyDigest digestAt(long revision) {
        try (RangePages pages = tools.client()
                .get()
                .keys()
                .pages(RangeRequest.of(KeyRange.all()).withRevision(revision))) {
            return KeyDigest.of(pages.keyValues());
        } catch (OperatorException e) {
            if (e.failure().refusal() == Refusal.COMPACTED) {
                throw new GapException("revision " + revision + " was compacted while it was compared with the backup");
            }
            throw e;
        }
    }

    boolean isCompacted(long revision) {
        try {
            tools.client()
                    .get()
                    .keys()
                    .range(RangeRequest.HEALTH.withCountOnly(true).withRevision(revision));
            return false;
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.COMPACTED) {
                throw e;
            }
            return true;
        }
    }

    static void requireId(long clusterId, ResponseHeader header) {
        if (header.clusterId() != clusterId) {
            throw new GapException("the cluster ID changed from %x to %x".formatted(clusterId, header.clusterId()));
        }
    }

    static void requireRevision(long saved, ResponseHeader header) {
        if (header.revision() < saved) {
            throw new GapException("the cluster went back from revision " + saved + " to " + header.revision());
        }
    }

    static GapException otherHistory(long revision) {
        return new GapException("the cluster's history differs from the backup at revision " + revision);
    }

    static GapException compacted(long revision) {
        return new GapException("revisions up to " + revision + " were compacted before they were saved");
    }
}
