package dev.quorate.testing.fuzz;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** How long threads of this process were ready to run while the machine ran others, as Linux counts it. */
final class CpuWait {

    private static final Path THREADS = Path.of("/proc/self/task");

    private CpuWait() {}

    /** Of all threads together, since each began; zero where the system does not count it. */
    static Duration total() {
        try (Stream<Path> threads = Files.list(THREADS)) {
            return Duration.ofNanos(threads.mapToLong(CpuWait::of).sum());
        } catch (IOException | UncheckedIOException e) {
            return Duration.ZERO;
        }
    }

    private static long of(Path thread) {
        try {
            return Long.parseLong(
                    Files.readString(thread.resolve("schedstat")).strip().split(" ")[1]);
        } catch (IOException endedMeanwhile) {
            return 0;
        }
    }
}
