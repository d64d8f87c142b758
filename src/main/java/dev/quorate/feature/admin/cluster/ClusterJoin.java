package dev.quorate.feature.admin.cluster;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.KnownCluster;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.shared.CopyComparison;
import dev.quorate.cluster.shared.CopyUpdate;
import dev.quorate.cluster.shared.FoundRecord;
import dev.quorate.cluster.shared.LocalCopy;
import dev.quorate.cluster.shared.SharedRecord;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.model.spec.file.ClusterFile;
import dev.quorate.model.spec.file.PortableFile;
import dev.quorate.session.StateDirectory;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What {@code cluster adopt} does with the record that colleagues have left on the hosts.
 *
 * @param name that the cluster gets on this machine
 */
record ClusterJoin(Invocation invocation, StateDirectory stateDirectory, Optional<FoundRecord> found, String name) {

    /** @throws OperatorException if neither the command nor a record has a name for the cluster */
    static ClusterJoin of(Invocation invocation, StateDirectory stateDirectory, Optional<FoundRecord> found) {
        Optional<String> recorded = found.map(each -> each.record().name());
        String name = invocation.get(AdoptCommands.NAME).or(() -> recorded).orElseThrow(ClusterJoin::unnamed);
        recorded.filter(other -> !other.equals(name))
                .ifPresent(other -> invocation.note("the record on the hosts calls this cluster " + other));
        return new ClusterJoin(invocation, stateDirectory, found, name);
    }

    static OperatorException unnamed() {
        return OperatorException.of(
                ExitCode.BAD_ARGUMENTS,
                "the name of the cluster is missing",
                "specify one, as in 'cluster adopt prod'; it can be omitted only with --hosts, if the hosts have a record");
    }

    private ClusterDirectory directory() {
        return new ClusterDirectory(stateDirectory.cluster(name));
    }

    /** The recorded cluster file; empty if it is to be derived from the hosts, as it is when a cluster is adopted again. */
    Optional<PortableFile> file() {
        if (found.isEmpty() || (Files.exists(directory().file()) && directory().has(StateFile.JOINED))) {
            return Optional.empty();
        }
        Optional<PortableFile> file = found.get().file(name);
        if (file.isEmpty()) {
            invocation.note(
                    "the hosts no longer match the cluster file in their record, so a new file is derived from them");
        }
        return file;
    }

    /** Fills the directory of the cluster, whose file is the recorded one. */
    KnownCluster copyRecord(PortableFile file) throws InterruptedException {
        SharedRecord record = found.orElseThrow().record();
        KnownCluster cluster = KnownCluster.of(ClusterDocument.parse(directory().file(), file.text()), stateDirectory);
        new LocalCopy(cluster).update(record, file);
        found.get().hosts().copyIdentity(cluster);
        Consumer<String> history = invocation.inner() ? invocation::detail : invocation::note;
        history.accept("joined %s with the record on its hosts. The latest changes:".formatted(name));
        CopyComparison.listed(found.get().hosts().changes()).forEach(history);
        UnfinishedOperations.of(directory()).forEach(operation -> invocation.note("warning: " + operation.statement()));
        return cluster.reread();
    }

    /** The members whose hosts have the record. */
    List<String> holders() {
        return found.map(each -> each.hosts().holders(each.record())).orElse(List.of());
    }

    /** For a file that was derived from the hosts: it is newer than any record, but the record still says what is unfinished. */
    void acceptRecord() {
        if (found.isEmpty() || !Files.exists(directory().file())) {
            return;
        }
        CopyComparison comparison = CopyComparison.of(
                KnownCluster.of(ClusterFile.read(directory().file()), stateDirectory),
                found.get().hosts());
        if (!comparison.unseen().isEmpty()) {
            CopyUpdate.requested(comparison, found.get().record()).applyAfterAdoption(CommandNotes::say);
        }
    }
}
