package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.QueuedRead;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Sends the reads of one connection. Those that arrive while its requests are under way travel together in the next one. */
final class ReadQueue {

    /** More than one, so that a slow read does not hold up all others. Each needs a shell. */
    private static final int MAX_REQUESTS = 2;

    /** How long a request to a distant host waits for one more read. */
    private static final Duration GATHERING = Duration.ofMillis(4);

    private static final Duration MAX_GATHERING = Duration.ofMillis(100);

    private final List<QueuedRead> waiting = new ArrayList<>();
    private int requests;
    private boolean gathering;

    synchronized void add(List<QueuedRead> reads, Runner runner, Elevation elevation) {
        reads.forEach(QueuedRead::advance);
        waiting.addAll(reads);
        if (!waiting.isEmpty() && !gathering && requests < MAX_REQUESTS) {
            requests++;
            gathering = true;
            Daemons.start("ssh reads", () -> {
                try {
                    send(gather(runner), runner, elevation);
                } finally {
                    finish(runner, elevation);
                }
            });
        }
    }

    /** Waiting for the rest of a survey pays only while it takes less time than another request. */
    private List<QueuedRead> gather(Runner runner) {
        long begun = System.nanoTime();
        long limit = Math.min(runner.fastestNanos().get(), MAX_GATHERING.toNanos());
        for (int seen = 0; ; LockSupport.parkNanos(GATHERING.toNanos())) {
            synchronized (this) {
                boolean more = seen < waiting.size()
                        || (System.nanoTime() - begun < limit
                                && waiting.stream().anyMatch(QueuedRead::expectsMore));
                if (!runner.isDistant() || !more) {
                    List<QueuedRead> request = List.copyOf(waiting);
                    waiting.clear();
                    gathering = false;
                    return request;
                }
                seen = waiting.size();
            }
        }
    }

    private synchronized void finish(Runner runner, Elevation elevation) {
        requests--;
        add(List.of(), runner, elevation);
    }

    /** After a lost connection, each caller asks again by itself, and connects again for that. */
    private void send(List<QueuedRead> request, Runner runner, Elevation elevation) {
        Deque<QueuedRead> open = new ArrayDeque<>(request);
        try {
            advance(open);
            runner.runAll(request.stream().map(QueuedRead::command).toList(), elevation, result -> {
                open.removeFirst().answer(result);
                advance(open);
            });
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.ERROR) {
                open.getFirst().fail(e);
            }
        } catch (InterruptedException e) {
            Tolerated.failure("read from " + runner.host(), e);
        } finally {
            open.forEach(QueuedRead::abandon);
        }
    }

    private synchronized void advance(Deque<QueuedRead> open) {
        waiting.forEach(QueuedRead::advance);
        open.forEach(QueuedRead::advance);
        Optional.ofNullable(open.peekFirst()).ifPresent(QueuedRead::begin);
    }
}
