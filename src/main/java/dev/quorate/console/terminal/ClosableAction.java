package dev.quorate.console.terminal;

/** An action that other threads may still call after it has been closed. It then does nothing. */
final class ClosableAction implements Runnable, AutoCloseable {

    private final Runnable action;
    private boolean closed;

    ClosableAction(Runnable action) {
        this.action = action;
    }

    @Override
    public synchronized void run() {
        if (!closed) {
            action.run();
        }
    }

    /** Waits until a running action has ended. Later calls do nothing. */
    @Override
    public synchronized void close() {
        closed = true;
    }
}
