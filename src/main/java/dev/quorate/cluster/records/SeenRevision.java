package dev.quorate.cluster.records;

import dev.quorate.adapter.etcd.ResponseHeader;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.identity.RecordCopies;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The highest revision that this machine has seen of a cluster since it got its present data. It is kept by context: unrelated clusters that were started with etcd's defaults have the same ID.
 */
public record SeenRevision(ClusterDirectory cluster) {

    private static final String PREFIX = "seen-";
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
    public void raiseTo(ResponseHeader header) {
        if (highest(header).filter(seen -> seen.revision() >= header.revision()).isEmpty()) {
            write(header);
        }
    }

    /** A restore with other tools, or an empty start with other settings, changes the ID. Then the last ID on record counts. */
    private Optional<RevisionRecord> highest(ResponseHeader header) {
        return read(header.clusterId())
                .or(() -> RecordCopies.in(cluster.identity()).flatMap(record -> read(record.clusterId())))
                .or(this::underLastId);
    }

    /** Empty for a context without a cluster file, which may have been pointed at another cluster since. */
    private Optional<RevisionRecord> underLastId() {
        File[] files = cluster.revision()
                .resolveSibling("")
                .toFile()
                .listFiles((_, name) -> name.matches(PREFIX + "[0-9a-f]+"));
        return RevisionRecord.of(cluster)
                .flatMap(data -> Stream.ofNullable(files)
                        .flatMap(Stream::of)
                        .flatMap(file -> RevisionRecord.in(file.toPath()).stream())
                        .filter(seen -> !seen.time().isBefore(data.time()))
                        .max(Comparator.comparing(RevisionRecord::time)));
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
        return cluster.revision().resolveSibling(PREFIX + Long.toHexString(clusterId));
    }
}
