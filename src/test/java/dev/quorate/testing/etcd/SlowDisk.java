package dev.quorate.testing.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** Delays every {@code fdatasync} of a running process, by strace, until it is closed. */
public final class SlowDisk implements AutoCloseable {

    private final Process tracer;

    /**
     * Returns when the delay is in effect.
     *
     * @param delay with its unit: {@code 600ms}
     */
    public SlowDisk(long pid, String delay) throws IOException {
        tracer = new ProcessBuilder(
                        "strace",
                        "-f",
                        "-o/dev/null",
                        "-etrace=fdatasync",
                        "-einject=fdatasync:delay_enter=" + delay,
                        "-p" + pid)
                .start();
        assertThat(tracer.errorReader().readLine()).contains("attached");
    }

    @Override
    public void close() {
        tracer.destroyForcibly().onExit().join();
    }
}
