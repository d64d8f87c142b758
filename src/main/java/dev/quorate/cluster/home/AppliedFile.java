package dev.quorate.cluster.home;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The record of the cluster file that the hosts matched last. After a change to the file, it shows at which addresses and ports
 * members still serve, and where their data is.
 */
public final class AppliedFile {

    private AppliedFile() {}

    /**
     * The cluster as its hosts were last. Without a record, the saved copy of a file that is elsewhere serves; empty if there is
     * none, or if the cluster has not been created yet.
     */
    public static Optional<ClusterSpec> of(KnownCluster cluster) {
        Path record = cluster.clusterDirectory().applied();
        Path copy = cluster.clusterDirectory().file();
        if (cluster.isNew() || (!Files.exists(record) && !Files.exists(copy))) {
            return Optional.empty();
        }
        try {
            ClusterSpec applied =
                    ClusterFile.read(Files.exists(record) ? record : copy).spec();
            return Optional.of(TlsSwitchRecord.applyTo(applied, cluster.clusterDirectory()));
        } catch (OperatorException e) {
            return Optional.empty(); // written by a console with other rules
        }
    }

    /**
     * Whether the hosts match the file as it is on this machine, as far as is known. The saved copy does not show this: the file
     * may have been edited since it was copied.
     */
    public static boolean isCurrent(KnownCluster cluster) {
        Path record = cluster.clusterDirectory().applied();
        Path given = cluster.document().file();
        Path file = Files.exists(given) ? given : cluster.clusterDirectory().file();
        return Files.exists(record)
                && Files.exists(file)
                && ClusterFile.read(record).text().equals(ClusterFile.read(file).text());
    }

    /** Records {@code document} as the file that the hosts match. */
    static void keep(ClusterDirectory clusterDirectory, ClusterDocument document) {
        ClusterFile.write(clusterDirectory.applied(), document.text(), true);
        new CompletedMoves(clusterDirectory).clear();
    }

    /** Records the saved copy of the file, which is about to be replaced, unless there is a record. */
    public static void keepCopy(KnownCluster cluster) {
        Path copy = cluster.clusterDirectory().file();
        if (!cluster.isNew() && !Files.exists(cluster.clusterDirectory().applied()) && Files.exists(copy)) {
            ClusterFile.write(
                    cluster.clusterDirectory().applied(), ClusterFile.read(copy).text(), true);
        }
    }

    /** Whether the members are on record as using no certificates. */
    public static boolean isWithoutCertificates(ClusterDirectory clusterDirectory) {
        return Optional.of(clusterDirectory.applied())
                .filter(Files::exists)
                .map(ClusterFile::read)
                .filter(file -> file.faults().isEmpty() && !file.spec().tls().needsCertificates())
                .isPresent();
    }
}
