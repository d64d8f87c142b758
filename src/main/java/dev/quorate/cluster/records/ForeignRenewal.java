package dev.quorate.cluster.records;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers that the unfinished renewal was begun on another machine. The pki directory of this one then has older certificates, and
 * installing those does not complete it.
 */
public record ForeignRenewal(ClusterDirectory cluster) {

    /** Belongs before the journal is replaced by {@code operations}, the text of the hosts' journal. */
    public void noteIn(String operations) {
        Optional<String> by = author(operations.lines().flatMap(line -> OperationJournal.parse(line).stream()));
        if (by.isPresent() && !by.equals(author())) {
            try {
                AtomicFile.write(mark(), "");
            } catch (IOException e) {
                throw OperatorException.of(ExitCode.IO, "cannot write " + mark(), e);
            }
        }
    }

    /** Whether the journal has a renewal that came from the hosts. */
    public boolean isUnfinished() {
        return Files.exists(mark()) && author().isPresent();
    }

    /** Whether the certificates of an unfinished renewal are on another machine. */
    public boolean hasItsCertificatesElsewhere() {
        return isUnfinished() || cluster.hasCertificatesOfColleague();
    }

    /** From now on, the renewal in the journal is this machine's. */
    public void takeOver() {
        try {
            Files.deleteIfExists(mark());
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot delete " + mark(), e);
        }
    }

    private Path mark() {
        return cluster.path(StateFile.FOREIGN_RENEWAL);
    }

    private Optional<String> author() {
        return author(new OperationJournal(cluster).read().stream());
    }

    private static Optional<String> author(Stream<UnfinishedOperation> operations) {
        return operations
                .filter(each -> each.kind() == UnfinishedOperation.Kind.RENEWAL)
                .map(each -> each.progress().by())
                .findFirst();
    }
}
