package dev.quorate.cluster.migration;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.AtomicFile;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.AppliedJournal;
import dev.quorate.cluster.home.AppliedSettings;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.home.ClusterLock;
import dev.quorate.cluster.records.EssentialFiles;
import dev.quorate.cluster.records.OperationJournal;
import dev.quorate.cluster.records.UnfinishedOperation;
import dev.quorate.cluster.records.UnfinishedOperation.Kind;
import dev.quorate.cluster.records.UnfinishedOperations;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.model.spec.file.ClusterDocument;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Brings a state directory to today's format. Each cluster shows by its own files whether it needs that, because a cluster's directory may
 * have been copied in from a backup or from a colleague.
 */
public final class Migration {

    /** The last format that this release reads. A directory without the file {@code format} has this one or an earlier one. */
    private static final int FORMAT = 9;

    private Migration() {}

    /**
     * A cluster that another console is changing, or that cannot be written, is left to the first change.
     *
     * @throws OperatorException if a newer release has converted the directory
     */
    public static StateDirectory open(StateDirectory home) {
        Path file = home.directory().resolve("format");
        requireKnown(home, file);
        for (String name : Objects.requireNonNullElse(home.clusters().toFile().list(), new String[0])) {
            var cluster = new ClusterDirectory(home.cluster(name));
            try {
                if (lacksTarget(cluster) || cluster.has(StateFile.EARLIER_OPERATIONS)) {
                    ClusterLock.during(
                            cluster,
                            "the conversion of its files",
                            List.of(),
                            Clock.systemUTC(),
                            _ -> convert(cluster));
                }
            } catch (IOException | OperatorException e) {
                Tolerated.failure("convert " + cluster.directory(), e);
            }
        }
        if (!Files.exists(file) && Files.isDirectory(home.clusters())) {
            mark(file);
        }
        return home;
    }

    private static void mark(Path file) {
        try {
            AtomicFile.write(file, FORMAT + "\n");
        } catch (IOException e) {
            Tolerated.failure("write " + file, e);
        }
    }

    private static void requireKnown(StateDirectory home, Path file) {
        try {
            if (!Files.exists(file) || Integer.parseInt(Files.readString(file).strip()) <= FORMAT) {
                return;
            }
        } catch (IOException | NumberFormatException e) {
            throw OperatorException.of(
                    ExitCode.IO, "cannot read the number in " + file, "restore that file from a backup", e);
        }
        throw OperatorException.of(
                ExitCode.INVALID_INPUT,
                home.directory() + " was converted by a newer release of Quorate",
                "use that release, or another state directory: QUORATE_HOME=DIRECTORY");
    }

    /** Belongs under the lock of {@code cluster}. If it is interrupted, the next call completes it. Returns whether it has changed a file. */
    public static boolean convert(ClusterDirectory cluster) {
        boolean settings =
                lacksTarget(cluster) && new EssentialFiles(cluster).unusable().isEmpty();
        if (settings) {
            var journal = new AppliedJournal(cluster);
            AppliedSettings stored = AppliedSettings.read(cluster);
            AppliedSettings completed = new EarlierJournal(cluster).completed(stored);
            journal.changes(stored, completed).forEach(JournalFile::set);
            journal.setTarget(completed.target().map(ClusterDocument::text));
        }
        JournalFile operations = cluster.state(StateFile.EARLIER_OPERATIONS);
        Optional<String> text = operations.text();
        if (text.isPresent()) {
            text.get()
                    .lines()
                    .flatMap(line -> operation(line, cluster.name()).stream())
                    .forEach(new OperationJournal(cluster)::put);
            operations.delete();
        }
        return settings || text.isPresent();
    }

    private static boolean lacksTarget(ClusterDirectory cluster) {
        return !cluster.has(StateFile.TARGET) && cluster.has(StateFile.APPLIED);
    }

    /** Format 7 has the name of a member that has left, or {@code *} for the return to the old CA, and the command that continues. */
    private static Optional<UnfinishedOperation> operation(String line, String cluster) {
        String[] parts = line.split(" ", 2);
        if (parts.length < 2) {
            return Optional.empty();
        }
        if (parts[0].equals("*")) {
            return Optional.of(UnfinishedOperations.returnToOldAuthority(cluster));
        }
        Kind kind = parts[1].startsWith("cluster shrink") ? Kind.SHRINK : Kind.REPLACEMENT;
        return Optional.of(UnfinishedOperations.afterLeaving(
                UnfinishedOperation.of(kind, parts[1], cluster).about(parts[0]).continuedBy(parts[1]), cluster));
    }
}
