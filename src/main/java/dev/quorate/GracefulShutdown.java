package dev.quorate;

import dev.quorate.base.failure.ExitCode;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.ToIntFunction;

/** Lets the running command finish cleanly when a signal ends the process: it releases its locks and flushes its output. */
final class GracefulShutdown {

    private static final int TIMEOUT_SECONDS = 3;

    private final CompletableFuture<Integer> ended = new CompletableFuture<>();
    private volatile boolean leftToProgram;

    /**
     * Runs {@code program} and returns its exit status. A termination signal interrupts the program and waits a few seconds
     * for it. If it then ends successfully, as a command that holds a lock does, the process exits with 0, otherwise with
     * the signal's status.
     */
    static int guarding(ToIntFunction<GracefulShutdown> program) {
        GracefulShutdown shutdown = new GracefulShutdown();
        Thread running = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutdown.endInGoodOrder(running)));
        try {
            int status = program.applyAsInt(shutdown);
            shutdown.ended.complete(status);
            return status;
        } finally {
            shutdown.ended.cancel(false);
        }
    }

    /** After a signal, the process waits for the program however long it takes, and exits with the program's status. */
    void leaveToProgram() {
        leftToProgram = true;
    }

    private void endInGoodOrder(Thread running) {
        if (ended.isDone()) {
            return;
        }
        running.interrupt();
        try {
            int status = awaitEnd();
            if (leftToProgram || status == ExitCode.OK.status()) {
                Runtime.getRuntime().halt(status);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (CancellationException | ExecutionException | TimeoutException e) {
            // The process exits with the signal's status.
        }
    }

    private int awaitEnd() throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            if (leftToProgram) {
                return ended.get();
            }
            throw e;
        }
    }
}
