package dev.quorate.cluster.tunnel;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.session.CommandScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** A login or a search. It has its own thread, because several callers share it, and each may give up before it ends. */
final class TunnelTask {

    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private final Optional<CommandScope> command = CommandScope.current();
    private final Thread thread;
    private volatile Optional<Failure> failure = Optional.empty();
    private volatile long ended;

    TunnelTask(Pending.Work<Boolean> work) {
        thread = Daemons.start("tunnel setup", () -> run(work));
    }

    private void run(Pending.Work<Boolean> work) {
        boolean succeeded = false;
        try {
            succeeded = work.run();
        } catch (FailureException e) {
            failure = Optional.of(e.failure());
        } catch (InterruptedException _) {
            // It was cancelled.
        } finally {
            ended = System.nanoTime();
            result.complete(succeeded);
        }
    }

    boolean isRunning() {
        return !result.isDone();
    }

    boolean succeeded() {
        return result.getNow(false);
    }

    Optional<Failure> failure() {
        return failure;
    }

    boolean endedBefore(Duration ago) {
        return !isRunning() && System.nanoTime() - ended > ago.toNanos();
    }

    /** Whether the caller is a command that has not had its own attempt. */
    boolean precedesCommand() {
        return CommandScope.current().isPresent() && !CommandScope.current().equals(command);
    }

    /** Passes on a Ctrl-C that the operator has pressed at a question of this task. */
    boolean await() throws InterruptedException {
        thread.join();
        if (command.isPresent()
                && command.equals(CommandScope.current())
                && failure.filter(why -> why.exitCode() == ExitCode.INTERRUPTED).isPresent()) {
            throw new InterruptedException();
        }
        return succeeded();
    }

    /** Waits until one has succeeded, or all have failed. */
    static boolean awaitAny(List<TunnelTask> tasks) throws InterruptedException {
        BlockingQueue<TunnelTask> finished = new LinkedBlockingQueue<>();
        for (TunnelTask task : tasks) {
            var _ = task.result.thenRun(() -> finished.add(task));
        }
        for (int left = tasks.size(); left > 0; left--) {
            if (finished.take().await()) {
                return true;
            }
        }
        return false;
    }

    void cancel() {
        thread.interrupt();
    }
}
