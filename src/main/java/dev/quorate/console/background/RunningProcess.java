package dev.quorate.console.background;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A background process of this user, found as the launcher finds it.
 *
 * @param file the file that announces it to launchers
 */
public record RunningProcess(Path file, ProcessHandle process) {

    private static final int MAX_COUNT = 4;

    /** Those that a launcher with {@code environment} would use. */
    public static List<RunningProcess> all(Map<String, String> environment) throws IOException {
        Path self = Path.of("/proc/self");
        if (!Files.isDirectory(self)) {
            return List.of();
        }
        Object user = Files.getAttribute(self, "unix:uid");
        String base = environment.getOrDefault("XDG_RUNTIME_DIR", "");
        if (base.isEmpty() || !belongsTo(Path.of(base), user)) {
            base = environment.getOrDefault("TMPDIR", "");
        }
        Path directory = Path.of(base.isEmpty() ? "/tmp" : base, "quorate-kept-" + user);
        if (!belongsTo(directory, user)) {
            return List.of();
        }
        return IntStream.rangeClosed(1, MAX_COUNT)
                .mapToObj(number -> announcedBy(directory.resolve(Integer.toString(number))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean belongsTo(Path directory, Object user) throws IOException {
        return Files.isDirectory(directory)
                && Files.getAttribute(directory, "unix:uid").equals(user);
    }

    /** The process has the file as its standard input, which no later owner of its ID has. */
    private static Optional<RunningProcess> announcedBy(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            if (lines.size() < 2) {
                return Optional.empty();
            }
            long id = Long.parseLong(lines.get(1).split(" ", 2)[0]);
            return Files.isSameFile(file, Path.of("/proc/" + id, "fd/0"))
                    ? ProcessHandle.of(id).map(process -> new RunningProcess(file, process))
                    : Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Makes the process accept no more commands, and exit when those that it is running have finished. */
    public void withdraw() throws IOException {
        Files.deleteIfExists(file);
    }

    /** A process that has exited has no open files, even if its parent has not collected its status yet. */
    public boolean hasExited() {
        return !process.isAlive() || !Files.exists(Path.of("/proc/" + process.pid(), "fd/0"));
    }
}
