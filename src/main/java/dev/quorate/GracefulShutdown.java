package dev.quorate;

import dev.quorate.base.failure.ExitCode;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;

/** Lets the running command finish cleanly when a signal ends the process: it releases its locks and flushes its output. */
final class GracefulShutdown {

    private static final int PATIENCE_SECONDS = 3;

    private GracefulShutdown() {}

    /**
     * Runs {@code program} and returns its exit status. A termination signal interrupts the program and waits a few seconds
     * for it. If it then ends successfully, as a command that holds a lock does, the process exits with 0, otherwise with
     * the signal's status.
     */
    static int guarding(IntSupplier program) {
        CompletableFuture<Integer> ended = new CompletableFuture<>();
        Thread running = Thread.currentThread();
        Thread hook = new Thread(() -> endInGoodOrder(running, ended));
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            int status = program.getAsInt();
            ended.complete(status);
            return status;
        } finally {
            ended.cancel(false);
        }
    }

    private static void endInGoodOrder(Thread running, CompletableFuture<Integer> ended) {
        if (ended.isDone()) {
            return;
        }
        running.interrupt();
        try {
            if (ended.get(PATIENCE_SECONDS, TimeUnit.SECONDS) == ExitCode.OK.status()) {
                Runtime.getRuntime().halt(ExitCode.OK.status());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (CancellationException | ExecutionException | TimeoutException e) {
            // The process exits with the signal's status.
        }
    }
}
