package dev.quorate.testing;

import dev.quorate.testing.hosts.HostGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Records the CPU time of each test class for the summary of {@code scripts/test}. That is the time of the JVM, of its child
 * processes and of its test hosts. A process that detaches itself, such as a member of a sandbox, is not counted. JUnit finds this
 * extension by itself.
 */
public final class CpuTime implements BeforeAllCallback, AfterAllCallback {

    private static final Path REPORT = Path.of("target/surefire-reports/cpu-times");
    private static final ExtensionContext.Namespace READINGS = ExtensionContext.Namespace.create(CpuTime.class);

    /** Linux reports CPU time in this unit on every architecture. */
    private static final Duration TICK = Duration.ofMillis(10);

    /** The CPU time that each process tree or host has used so far. */
    record Reading(Map<String, Duration> used) {

        static Reading now() throws IOException {
            Map<String, Duration> used = new HashMap<>(HostGroups.cpuTimes());
            ProcessHandle self = ProcessHandle.current();
            used.put(
                    "processes",
                    Stream.concat(Stream.of(self), self.descendants())
                            .map(CpuTime::withExitedChildren)
                            .reduce(Duration.ZERO, Duration::plus));
            return new Reading(used);
        }

        Duration since(Reading earlier) {
            return used.entrySet().stream()
                    .map(each -> each.getValue().minus(earlier.used.getOrDefault(each.getKey(), Duration.ZERO)))
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (isOutermost(context)) {
            context.getStore(READINGS).put(Reading.class, Reading.now());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (isOutermost(context) && Files.isDirectory(REPORT.getParent())) {
            Duration used = Reading.now().since(context.getStore(READINGS).get(Reading.class, Reading.class));
            String line = used.toMillis() + " " + context.getRequiredTestClass().getName() + "\n";
            Files.writeString(REPORT, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static boolean isOutermost(ExtensionContext context) {
        return context.getParent().flatMap(ExtensionContext::getTestClass).isEmpty();
    }

    /** The sum of the fields utime, stime, cutime and cstime, which follow the name of the program. */
    private static Duration withExitedChildren(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            return TICK.multipliedBy(IntStream.rangeClosed(11, 14)
                    .mapToLong(index -> Long.parseLong(fields[index]))
                    .sum());
        } catch (IOException exited) {
            return Duration.ZERO;
        }
    }
}
