package dev.quorate.cluster.records;

import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers that the unfinished renewal was begun on another machine. The pki directory of this one then has older certificates, and
 * installing those does not complete it.
 */
public record ForeignRenewal(ClusterDirectory cluster) {

    /** Belongs before the journal is replaced by {@code operations}, the text of the hosts' journal. */
    public void noteIn(String operations) {
        Optional<String> by = author(OperationJournal.entries(operations.lines()).stream());
        if (by.isPresent() && !by.equals(author())) {
            mark().write("");
        }
    }

    /** Whether the journal has a renewal that came from the hosts. */
    public boolean isUnfinished() {
        return mark().exists() && author().isPresent();
    }

    /** Whether the certificates of an unfinished renewal are on another machine. */
    public boolean hasItsCertificatesElsewhere() {
        return isUnfinished() || cluster.hasCertificatesOfColleague();
    }

    /** From now on, the renewal in the journal is this machine's. */
    public void takeOver() {
        mark().delete();
    }

    private JournalFile mark() {
        return cluster.state(StateFile.FOREIGN_RENEWAL);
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
