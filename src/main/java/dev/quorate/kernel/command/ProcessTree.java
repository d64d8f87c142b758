package dev.quorate.kernel.command;

import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Stops a program together with the programs that it has started. */
public final class ProcessTree {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    private ProcessTree() {}

    /** Sends SIGTERM to all of them, and SIGKILL to what is left after {@code grace}. An interruption only shortens the wait. */
    public static void stop(Process process, Duration grace) {
        // Process.destroy would also close the streams, and so wait for a writer that a full pipe holds up.
        List<ProcessHandle> all = withDescendants(List.of(process.toHandle()));
        all.forEach(ProcessHandle::destroy);
        boolean interrupted = Thread.interrupted();
        interrupted |= awaitEnd(all, grace);
        List<ProcessHandle> left = withDescendants(all);
        left.forEach(ProcessHandle::destroyForcibly);
        interrupted |= awaitEnd(left, grace);
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<ProcessHandle> withDescendants(List<ProcessHandle> processes) {
        return processes.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .toList();
    }

    /** Returns whether it was interrupted. */
    private static boolean awaitEnd(List<ProcessHandle> processes, Duration limit) {
        try {
            // A process that has exited but has not been reaped has no command.
            new Polling(Sleeper.real(), limit, POLL_INTERVAL)
                    .until(() -> processes.stream()
                            .noneMatch(each ->
                                    each.isAlive() && each.info().command().isPresent()));
            return false;
        } catch (InterruptedException _) {
            return true;
        }
    }
}
