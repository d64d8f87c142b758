package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.RecordCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The highest revision that this machine has seen of a cluster since it got its present data. It is kept by context: unrelated clusters that were started with etcd's defaults have the same ID.
 */
public record SeenRevision(ClusterDirectory cluster) {
    /**
     * The revision on record, if it is higher than that of {@code header}.
     *
     * @param asked before the member was asked; another console may have recorded a higher revision since
     */
    public Optional<RevisionRecord> above(ResponseHeader header, Instant asked) {
        return highest(header)
                .filter(seen ->
                        seen.revision() > header.revision() && seen.time().isBefore(asked))
                .map(seen -> new RevisionRecord(seen.file(), seen.time(), seen.revision(), true));
    }

    /** The revision on record for the cluster with this ID. */
    public Optional<RevisionRecord> of(long clusterId) {
        return read(clusterId).map(seen -> new RevisionRecord(seen.file(), seen.time(), seen.revision(), true));
    }

    /** Records the revision of {@code header}, unless that or a higher one is on record. */
    void raiseTo(ResponseHeader header) {
        if (highest(header).filter(seen -> seen.revision() >= header.revision()).isEmpty()) {
            write(header);
        }
    }

    /** A restore with other tools changes the ID, and then the revision of the cluster on record counts. */
    private Optional<RevisionRecord> highest(ResponseHeader header) {
        return read(header.clusterId())
                .or(() -> RecordCopies.in(cluster.identity()).flatMap(record -> read(record.clusterId())));
    }

    private Optional<RevisionRecord> read(long clusterId) {
        Instant since = RevisionRecord.of(cluster).map(RevisionRecord::time).orElse(Instant.MIN);
        return RevisionRecord.in(file(clusterId)).filter(seen -> !seen.time().isBefore(since));
    }

    private void write(ResponseHeader header) {
        try {
            AtomicFile.write(file(header.clusterId()), header.revision() + "\n");
        } catch (IOException _) {
            // The operator's command does not depend on this record.
        }
    }

    private Path file(long clusterId) {
        return cluster.revision().resolveSibling("seen-" + Long.toHexString(clusterId));
    }
}
