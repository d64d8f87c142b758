package dev.quorate.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A directory for the background processes of a test, which counts the JVMs that the launcher starts. Closing it ends the processes. */
public final class BackgroundProcesses implements AutoCloseable {

    private final Path runtime;
    private final Path starts;

    public BackgroundProcesses(Path directory) throws IOException {
        runtime = Files.createTempDirectory(directory, "runtime");
        starts = Files.createTempDirectory(directory, "starts");
    }

    /** The variables that make the launcher keep a process here. */
    public Map<String, String> variables() {
        return Map.of(
                "QUORATE_PERSIST",
                "5m",
                "XDG_RUNTIME_DIR",
                runtime.toString(),
                "QUORATE_JAVA_OPTIONS",
                System.getenv().getOrDefault("QUORATE_JAVA_OPTIONS", "") + " -Xlog:gc:file=" + starts
                        + "/%p::filecount=0");
    }

    /** How many JVMs have been started, kept or not. */
    public int starts() throws IOException {
        return list(starts).size();
    }

    /** Every file in the directories of the background processes. */
    public List<Path> files() throws IOException {
        try (Stream<Path> all = Files.find(runtime, 3, (_, attributes) -> !attributes.isDirectory())) {
            return all.toList();
        }
    }

    /** Those of the JVMs that still run. */
    public List<ProcessHandle> running() throws IOException {
        return list(starts).stream()
                .flatMap(file ->
                        ProcessHandle.of(Long.parseLong(file.getFileName().toString())).stream())
                .filter(process -> process.info().commandLine().orElse("").contains(starts.toString()))
                .toList();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    @Override
    public void close() throws IOException {
        running().forEach(ProcessHandle::destroyForcibly);
        Waits.await("the end of the kept processes").until(() -> running().isEmpty());
    }
}
