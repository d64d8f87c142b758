package dev.quorate.backup.salvage;

import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.snapshot.DataArchive;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TrailingDigest;
import dev.quorate.kernel.output.Quoting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A copy of a member's files on this machine, or only of its write-ahead log.
 *
 * @param name says where the operator finds it
 * @param member the directory that has {@code snap}, unless the database is lost
 */
public record DataCopy(String name, Path member, Path logDirectory) {

    /** Deep enough for the directory of k3s, seen from the root of a mounted disk. */
    private static final int MAX_DEPTH = 10;

    private static DataCopy at(String name, Path directory) {
        Path log = directory.resolve("wal");
        return new DataCopy(name, directory, hasLogFiles(directory) ? directory : log);
    }

    /** Whether {@code directory} is a data directory, its {@code member} directory or a WAL directory. */
    public static boolean isAt(Path directory) {
        return isMember(directory) || isMember(directory.resolve("member")) || isClosed(directory.resolve("member"));
    }

    private static boolean isMember(Path directory) {
        return Files.exists(
                        directory.endsWith("member")
                                ? directory.resolve("snap")
                                : DataDirectories.databaseIn(directory))
                || hasLogFiles(directory)
                || hasLogFiles(directory.resolve("wal"));
    }

    /** etcd creates it for its own user alone. Reading it then reports the cause. */
    private static boolean isClosed(Path member) {
        return Files.isDirectory(member) && !Files.isExecutable(member);
    }

    private static boolean hasLogFiles(Path directory) {
        return entries(directory).stream()
                .anyMatch(file -> DataDirectories.isLogFile(String.valueOf(file.getFileName())));
    }

    /** Empty if it cannot be listed. */
    private static List<Path> entries(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** Those in or below {@code directory}. */
    public static List<DataCopy> below(Path directory) {
        List<DataCopy> found = new ArrayList<>();
        search(directory, MAX_DEPTH, found);
        return found;
    }

    /** It does not go on below a data directory, where older data may have been moved aside. A WAL directory may be next to {@code member}. */
    private static void search(Path directory, int depth, List<DataCopy> found) {
        if (isAt(directory)) {
            Stream.of(directory.resolve("member"), directory)
                    .filter(each -> isMember(each) || isClosed(each))
                    .forEach(each -> found.add(at(directory.toString(), each)));
            return;
        }
        for (Path entry : depth == 0 ? List.<Path>of() : entries(directory)) {
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                search(entry, depth - 1, found);
            }
        }
    }

    /** Those in an archive, which is unpacked into {@code directory}. */
    public static List<DataCopy> inArchive(Path archive, Path directory) {
        return DataArchive.unpack(new SnapshotFile(archive), directory).entrySet().stream()
                .map(entry -> {
                    String inside = entry.getKey().replaceFirst("(^|/)member$", "");
                    return at(archive + (inside.isEmpty() ? "" : ":" + Quoting.of(inside)), entry.getValue());
                })
                .toList();
    }

    /** The {@code member} directory if {@code path} is its {@code snap} or {@code wal}, or one of etcd's own files in them. */
    public static Optional<Path> around(Path path) {
        Path named = (path.normalize().getNameCount() > 2 ? path : path.toAbsolutePath()).normalize();
        return Stream.concat(Stream.of(named), real(path).stream())
                .flatMap(each -> memberOf(each).stream())
                .findFirst();
    }

    private static Optional<Path> real(Path path) {
        try {
            return Optional.of(path.toRealPath());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Optional<Path> memberOf(Path path) {
        boolean ownFile = Files.isRegularFile(path) && isOwnFile(path);
        Path directory = ownFile ? path.resolveSibling("") : path;
        Path member = directory.resolveSibling("");
        if (Files.isDirectory(directory)
                && (directory.endsWith("snap") || directory.endsWith("wal"))
                && isMember(member)) {
            return Optional.of(member);
        }
        return ownFile && hasLogFiles(directory) ? Optional.of(directory) : Optional.empty();
    }

    /** A {@code db} with a SHA-256 at its end is a snapshot that someone has put there. */
    private static boolean isOwnFile(Path file) {
        String name = String.valueOf(file.getFileName());
        return DataDirectories.isLogFile(name)
                || name.matches("[\\p{XDigit}-]{16,33}\\.snap(\\.db)?")
                || (name.equals("db") && !TrailingDigest.within(file.toFile().length()));
    }

    /**
     * A database that is not at its usual place, with a write-ahead log if there is one next to it.
     *
     * @param directory becomes its {@code member} directory, and is created
     */
    public static DataCopy ofDatabase(String name, Path file, Path directory) throws IOException {
        Files.createDirectories(directory.resolve("snap"));
        Files.createSymbolicLink(DataDirectories.databaseIn(directory), file.toAbsolutePath());
        Path parent = file.toAbsolutePath().resolveSibling("");
        Path log = Stream.of(parent, parent.resolve("wal"), parent.resolveSibling("wal"))
                .limit(parent.endsWith("snap") ? 3 : 2)
                .filter(each -> !TrailingDigest.within(file.toFile().length()) && hasLogFiles(each))
                .findFirst()
                .orElse(directory.resolve("wal"));
        return new DataCopy(name, directory, log);
    }

    /** Without those that another path has led to already. */
    public static List<DataCopy> distinct(List<DataCopy> copies) {
        Map<Path, DataCopy> first = new LinkedHashMap<>();
        for (DataCopy copy : copies) {
            Path own = real(DataDirectories.databaseIn(copy.member))
                    .or(() -> real(copy.member))
                    .orElse(copy.member);
            first.putIfAbsent(own, copy);
        }
        return List.copyOf(first.values());
    }

    boolean hasDatabase() {
        return Files.isDirectory(member.resolve("snap")) || isClosed(member);
    }

    public boolean hasLog() {
        return hasLogFiles(logDirectory);
    }

    DataCopy withLogOf(DataCopy other) {
        return new DataCopy(name, member, other.logDirectory);
    }

    /** A link in a copy may lead to the log of another member, on this machine. */
    boolean hasSeparateLog() {
        return !logDirectory.equals(member.resolve("wal")) || Files.isSymbolicLink(logDirectory);
    }

    /** Whether a file in {@code directory} would be among etcd's own. */
    public boolean contains(Path directory) {
        return Stream.of(member, member.resolve("snap"), logDirectory).anyMatch(own -> {
            try {
                return Files.isSameFile(own, directory);
            } catch (IOException _) {
                return false;
            }
        });
    }

    /** When each file of {@code copies} was last changed. */
    public static Map<Path, Instant> modified(List<DataCopy> copies) {
        return copies.stream()
                .flatMap(copy -> Stream.of(copy.member.resolve("snap"), copy.logDirectory))
                .distinct()
                .flatMap(directory -> entries(directory).stream())
                .collect(Collectors.toMap(
                        file -> file, file -> Instant.ofEpochMilli(file.toFile().lastModified())));
    }
}
