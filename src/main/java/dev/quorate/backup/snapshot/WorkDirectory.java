package dev.quorate.backup.snapshot;

import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.session.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A private directory for copies of a snapshot, which is deleted when it is closed. It is not in {@code /tmp}, which is often
 * too small for a database.
 */
public record WorkDirectory(Path path) implements AutoCloseable {

    private static final Pattern OWNER = Pattern.compile("(\\d{1,18})-\\d+");

    /** Creates one, and deletes those of consoles that were killed. */
    public static WorkDirectory in(StateDirectory stateDirectory) {
        Path parent = stateDirectory.clusters().resolveSibling("tmp").toAbsolutePath();
        try {
            PrivateFiles.createDirectory(parent);
            try (Stream<Path> others = Files.list(parent)) {
                others.filter(WorkDirectory::isAbandoned).forEach(other -> new WorkDirectory(other).close());
            }
            return new WorkDirectory(
                    Files.createTempDirectory(parent, ProcessHandle.current().pid() + "-"));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(parent, e);
        }
    }

    private static boolean isAbandoned(Path directory) {
        Matcher owner = OWNER.matcher(directory.getFileName().toString());
        return owner.matches()
                && ProcessHandle.of(Long.parseLong(owner.group(1))).isEmpty();
    }

    @Override
    public void close() {
        try (Stream<Path> files = Files.walk(path)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException _) {
            // It is gone already, or the next console deletes the rest.
        }
    }
}
