package dev.quorate.base.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Undoes a change unless it is cancelled. Once begun, it runs to its end: neither Ctrl-C nor a signal that ends the program
 * stops it, as happens to a {@code finally} block when the terminal is closed. The action must have a time limit.
 */
public final class Rollback implements AutoCloseable {

    private final CompletableFuture<Boolean> needed = new CompletableFuture<>();
    private final CompletableFuture<Void> done;
    private final Thread hook = new Thread(this::finish);

    public Rollback(Runnable action) {
        done = needed.thenAcceptAsync(
                undo -> {
                    if (undo) {
                        action.run();
                    }
                },
                task -> Daemons.start("rollback", task));
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Keeps the change. */
    public void cancel() {
        needed.complete(false);
    }

    /** Runs the action, unless it has run or was cancelled, and throws what it throws. */
    @Override
    public void close() {
        try {
            finish();
        } finally {
            removeHook();
        }
    }

    private void finish() {
        needed.complete(true);
        try {
            done.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private void removeHook() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The program is ending, and the hook has nothing left to do.
        }
    }
}
