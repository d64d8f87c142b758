package dev.quorate.change.journal;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.change.home.ClusterHome;
import dev.quorate.change.identity.RecordCopies;
import dev.quorate.session.QuorateHome;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The highest revision that this machine has seen of a cluster since it got its present data. It is kept by cluster ID and context:
 * unrelated clusters that were started with etcd's defaults have the same ID.
 */
record SeenRevision(QuorateHome home, ClusterHome cluster) {
    /** A warning if {@code header} has less; else it is recorded. */
    Optional<String> compare(ResponseHeader header, Instant asked) {
        Optional<RevisionRecord> same = read(header.clusterId());
        Optional<RevisionRecord> earlier =
                same.or(() -> RecordCopies.in(cluster.identity()).flatMap(record -> read(record.clusterId())));
        Optional<RevisionRecord> higher = earlier.filter(seen -> seen.revision() > header.revision());
        if (higher.isEmpty()
                && same.filter(seen -> seen.revision() == header.revision()).isEmpty()) {
            write(header);
        }
        return higher.filter(seen -> seen.time().isBefore(asked))
                .map(seen ->
                        "warning: the revision went back from %d to %d, so writes were lost and watchers miss events; if that is known, delete %s"
                                .formatted(seen.revision(), header.revision(), seen.file()));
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
        return home.seen(clusterId).resolve("revision-" + cluster.directory().getFileName());
    }
}
