package dev.quorate.testing.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.testing.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Delays every {@code fdatasync} of a running process, by strace, until it is closed. */
public final class SlowDisk implements AutoCloseable {

    private final Process tracer;

    /**
     * Returns when the delay is in effect.
     *
     * @param delay with its unit: {@code 600ms}
     */
    public SlowDisk(long pid, String delay) throws IOException {
        Path strace = Tools.require("strace");
        assumeTrue(mayTrace(), "a slow disk needs the right to trace a process that it did not start");
        tracer = new ProcessBuilder(
                        strace.toString(),
                        "-f",
                        "-o/dev/null",
                        "-etrace=fdatasync",
                        "-einject=fdatasync:delay_enter=" + delay,
                        "-p" + pid)
                .start();
        assertThat(tracer.errorReader().readLine()).contains("attached");
    }

    private static boolean mayTrace() throws IOException {
        Path scope = Path.of("/proc/sys/kernel/yama/ptrace_scope");
        boolean restricted =
                Files.exists(scope) && !Files.readAllLines(scope).getFirst().equals("0");
        return !restricted || System.getProperty("user.name").equals("root");
    }

    @Override
    public void close() {
        tracer.destroyForcibly().onExit().join();
    }
}
