package dev.quorate.feature.rescue.snapshot;

import dev.quorate.backup.destination.ContinuousBackups;
import dev.quorate.backup.destination.SnapshotLocations;
import dev.quorate.backup.salvage.DataCopy;
import dev.quorate.backup.snapshot.LocalStorage;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.snapshot.DataArchive;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TrailingDigest;
import dev.quorate.kernel.command.CompletionKind;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the sources of {@code snapshot copy} are, if one of them is a member's data.
 *
 * @param snapshots those that a log may continue, or from which holes may be filled
 * @param logs those of {@code --wal-dir}
 */
record DataSources(List<DataCopy> copies, List<SnapshotLocations.Found> snapshots, List<DataCopy> logs) {

    static final Flag<List<String>> WAL = Flag.repeated(
            "wal-dir",
            ValueTypes.TEXT.named("directory").completing(CompletionKind.DIRECTORY),
            "the WAL directory of a data directory, if it is separate, or an archive of it");

    /** The copies with the logs. */
    List<DataCopy> all() {
        return Stream.concat(copies.stream(), logs.stream()).toList();
    }

    /** Finds them for one command. */
    record Finder(Invocation invocation, ContinuousBackups backups) {

        /** Whether the command is asked to read a member's data, and not to copy a snapshot. */
        boolean isRequested(List<String> words) throws InterruptedException {
            return invocation.given(WAL)
                    || words.size() > 1
                    || isData(words.getFirst())
                    || DataOnHost.of(words.getFirst(), backups.locations()).isPresent()
                    || (invocation.get(DamagedCopies.SALVAGE) && isUnusableSnapshot(words.getFirst()));
        }

        /** @param work for what is unpacked or fetched */
        DataSources find(List<String> words, Path work) throws InterruptedException {
            List<String> data = words.stream().filter(this::isData).toList();
            List<DataCopy> copies = new ArrayList<>();
            List<SnapshotLocations.Found> snapshots = new ArrayList<>();
            for (String word : words.stream().distinct().toList()) {
                boolean mayBeDatabase =
                        word.equals(words.getFirst()) && (data.isEmpty() || invocation.get(DamagedCopies.SALVAGE));
                Optional<DataOnHost> remote = DataOnHost.of(word, backups.locations());
                if (remote.isPresent()) {
                    invocation.note("reading " + word);
                    copies.add(remote.get().fetch(work));
                } else if (data.contains(word)) {
                    copies.addAll(member(Path.of(word), work));
                } else if (mayBeDatabase && isUnusableSnapshot(word)) {
                    copies.add(unusableSnapshot(word, work));
                } else {
                    snapshots.add(snapshot(word));
                }
            }
            List<DataCopy> logs = invocation.get(WAL).stream()
                    .map(word -> log(Path.of(word), work))
                    .toList();
            return new DataSources(DataCopy.distinct(copies), snapshots, logs);
        }

        /** A directory that has snapshots means the newest of them, as long as it ends with a slash. */
        private boolean isData(String word) {
            Path path = Path.of(word);
            if (word.isEmpty()) {
                return false;
            }
            boolean data = DataCopy.around(path).isPresent() || database(path).isPresent();
            if (!Files.isDirectory(path)) {
                return data || DataArchive.isOne(new SnapshotFile(path));
            }
            data |= DataCopy.isAt(path);
            if (data && !word.endsWith("/")) {
                return true;
            }
            if (new LocalStorage(path).snapshots().isEmpty()) {
                return data || !DataCopy.below(path).isEmpty();
            }
            if (data) {
                invocation.note("warning: " + word
                        + " is also a data directory; to read its data instead of a snapshot in it, omit the final /");
            }
            return false;
        }

        /** The file {@code db} that {@code path} is or has, unless it is a snapshot. */
        private static Optional<Path> database(Path path) {
            return Optional.of(Files.isDirectory(path) ? path.resolve("db") : path)
                    .filter(file -> file.endsWith("db") && Files.isRegularFile(file))
                    .filter(file -> !TrailingDigest.within(file.toFile().length()));
        }

        private static List<DataCopy> member(Path path, Path work) {
            Path member = DataCopy.around(path).orElse(path);
            Optional<Path> moved = Files.exists(member.resolve("snap")) ? Optional.empty() : database(member);
            return moved.map(file -> List.of(ofDatabase(file.toString(), file, work)))
                    .orElseGet(() -> open(member, work));
        }

        private static DataCopy ofDatabase(String name, Path file, Path work) {
            return SnapshotFaults.reading(
                    file, () -> DataCopy.ofDatabase(name, file, Files.createTempDirectory(work, "file")));
        }

        /** Whether {@code word} is a single file that is damaged or has no checksum. */
        private boolean isUnusableSnapshot(String word) throws InterruptedException {
            if (word.endsWith("/")
                    || word.endsWith(":")
                    || Files.isDirectory(Path.of(word))
                    || backups.isDestination(word)) {
                return false;
            }
            try (OpenedSnapshot opened = backups.locations().open(word)) {
                return !isSnapshot(opened.file());
            }
        }

        private static boolean isSnapshot(SnapshotFile file) {
            try {
                return VerifiedSnapshot.of(file).contradiction().isEmpty();
            } catch (OperatorException _) {
                return false;
            }
        }

        private DataCopy unusableSnapshot(String word, Path work) throws InterruptedException {
            try (OpenedSnapshot opened = backups.locations().open(word)) {
                Path file = opened.file().path();
                Path kept = opened.copy().isEmpty()
                        ? file
                        : SnapshotFaults.reading(file, () -> Files.move(file, work.resolve("fetched.db")));
                return ofDatabase(word, kept, work);
            }
        }

        private SnapshotLocations.Found snapshot(String word) throws InterruptedException {
            if (Files.isDirectory(Path.of(word)) && !word.endsWith("/")) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        word + " contains no data directory of etcd",
                        "specify the directory that contains member/snap/db");
            }
            return backups.locations().snapshot(word, invocation::note);
        }

        private static List<DataCopy> open(Path path, Path work) {
            if (Files.isDirectory(path)) {
                return DataCopy.below(path);
            }
            return DataCopy.inArchive(
                    path, SnapshotFaults.reading(path, () -> Files.createTempDirectory(work, "archive")));
        }

        private static DataCopy log(Path path, Path work) {
            List<DataCopy> found = Files.isDirectory(path) || DataArchive.isOne(new SnapshotFile(path))
                    ? open(path, work).stream().filter(DataCopy::hasLog).toList()
                    : List.of();
            if (found.size() != 1) {
                throw OperatorException.of(
                        ExitCode.INVALID_INPUT,
                        "--wal-dir %s contains %s write-ahead log"
                                .formatted(path, found.isEmpty() ? "no" : "more than one"),
                        "specify the directory that has the .wal files of the member");
            }
            return found.getFirst();
        }
    }
}
