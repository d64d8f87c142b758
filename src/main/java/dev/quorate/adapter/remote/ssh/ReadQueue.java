package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.QueuedRead;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Sends the reads of one connection. Those that arrive while its requests are under way travel together in the next one. */
final class ReadQueue {

    /** More than one, so that a slow read does not hold up all others. Each needs a shell. */
    private static final int MAX_REQUESTS = 2;

    private final List<QueuedRead> waiting = new ArrayList<>();
    private int requests;

    synchronized void add(List<QueuedRead> reads, Runner runner, Elevation elevation) {
        reads.forEach(QueuedRead::advance);
        waiting.addAll(reads);
        if (requests < MAX_REQUESTS) {
            requests++;
            Daemons.start("ssh reads", () -> {
                for (List<QueuedRead> request = next(); !request.isEmpty(); request = next()) {
                    send(request, runner, elevation);
                }
            });
        }
    }

    private synchronized List<QueuedRead> next() {
        List<QueuedRead> request = List.copyOf(waiting);
        waiting.clear();
        if (request.isEmpty()) {
            requests--;
        }
        return request;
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
        } catch (InterruptedException | RuntimeException e) {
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
