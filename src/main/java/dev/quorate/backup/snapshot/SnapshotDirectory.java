package dev.quorate.backup.snapshot;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.base.time.PointInTime;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.records.RevisionRecord;
import dev.quorate.cluster.state.JournalFile;
import dev.quorate.cluster.state.StateFile;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.session.Sessions;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The directory with the snapshots of the cluster in use. Commands accept the file name alone for a snapshot in it. */
public record SnapshotDirectory(StateDirectory stateDirectory, Sessions sessions, Clock clock) {

    public static Path manifest(Path file) {
        return file.resolveSibling(file.getFileName() + ".json");
    }

    /** Empty if no context is in use. */
    public Optional<Path> directory() {
        return sessions.current()
                .cluster()
                .map(name -> stateDirectory.cluster(name).resolve("snapshots"));
    }

    /** When the cluster in use got its present data, if this machine knows. */
    public Optional<RevisionRecord> revisionRecord() {
        return sessions.current()
                .cluster()
                .flatMap(name -> RevisionRecord.of(new ClusterDirectory(stateDirectory.cluster(name))));
    }

    /** The snapshot that {@code word} names, which must exist. */
    public OpenedSnapshot open(String word) {
        return OpenedSnapshot.of(SnapshotFile.existing(resolved(word)), stateDirectory);
    }

    /** Returns what {@code reading} finds in the snapshot that {@code word} names. */
    public <T> T read(String word, Function<SnapshotFile, T> reading) {
        try (OpenedSnapshot snapshot = open(word)) {
            return reading.apply(snapshot.file());
        }
    }

    /** Resolves {@code word}: an existing file, else a snapshot in this directory. */
    public String resolved(String word) {
        return directory()
                .filter(directory -> !word.contains("/") && !Files.exists(Path.of(word)))
                .map(directory -> directory.resolve(word))
                .filter(Files::isRegularFile)
                .map(Path::toString)
                .orElse(word);
    }

    /** The file to save to: {@code word}, else a new file in this directory, named after the current time. */
    public Path target(Optional<String> word) {
        if (word.isPresent()) {
            return Path.of(word.get());
        }
        if (directory().isEmpty()) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "snapshot save requires the argument <file>, the file to save the snapshot to",
                    "specify a file, or save a context so that the file can be omitted: connect ENDPOINTS --save NAME");
        }
        return created().resolve(PointInTime.inFileName(clock.instant()) + ".db");
    }

    /** This directory, which is created if it is missing. */
    public Path created() {
        Path directory = directory()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.BAD_ARGUMENTS, "no context is in use, so you must specify a snapshot directory"));
        try {
            PrivateFiles.createDirectory(directory);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(directory, e);
        }
        return directory;
    }

    /** The file names in this directory and those of scheduled snapshots, for completion, which must not log in to hosts. */
    public List<String> names() {
        return Stream.concat(
                        kept().stream().map(StoredSnapshot::name),
                        scheduledNames().stream().flatMap(file -> file.lines().stream()))
                .distinct()
                .toList();
    }

    /** Makes {@link #names} include {@code names}, in place of the earlier ones. */
    public void rememberScheduled(List<String> names) {
        scheduledNames().ifPresent(file -> file.setLines(names));
    }

    private Optional<JournalFile> scheduledNames() {
        return sessions.current()
                .cluster()
                .map(name -> new ClusterDirectory(stateDirectory.cluster(name)).state(StateFile.SCHEDULED_NAMES));
    }

    /** The snapshots in this directory, the newest first; empty if it cannot be read. */
    public List<StoredSnapshot> kept() {
        try {
            return directory().stream()
                    .flatMap(directory -> new LocalStorage(directory).snapshots().stream())
                    .sorted(StoredSnapshot.NEWEST_FIRST)
                    .toList();
        } catch (OperatorException e) {
            return List.of();
        }
    }
}
