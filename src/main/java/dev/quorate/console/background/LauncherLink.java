package dev.quorate.console.background;

import dev.quorate.base.failure.ExitCode;
import java.io.BufferedReader;
import java.io.DataOutput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The messages between one line and its launcher. The line sends requests, and the thread of its slot receives. */
final class LauncherLink {

    /** As long as a new process waits for its line after a signal. */
    private static final int TIMEOUT_SECONDS = 3;

    private static final int SIGNAL_STATUS = 128;

    private final DataOutput down;
    private final Object oneRequest = new Object();
    private final Map<String, ProcessHandle> copies = new ConcurrentHashMap<>();
    private CompletableFuture<String> answer = new CompletableFuture<>();
    private boolean over;
    private volatile int signal;

    LauncherLink(DataOutput down) {
        this.down = down;
    }

    /**
     * Sends {@code request} and waits for the answer. That is not interrupted, because an interrupted line still writes.
     *
     * @throws IOException if the launcher has gone
     */
    String ask(String request) throws IOException {
        synchronized (oneRequest) {
            try {
                return send(request).join();
            } catch (CancellationException e) {
                throw new IOException("the launcher has exited", e);
            }
        }
    }

    private synchronized CompletableFuture<String> send(String message) throws IOException {
        if (over) {
            throw new IOException("the launcher has exited");
        }
        answer = new CompletableFuture<>();
        down.write((message + "\n").getBytes(StandardCharsets.US_ASCII));
        return answer;
    }

    /** Has the launcher start a program that copies a stream, and returns its process id. */
    String startCopy(String request) throws IOException {
        String id = ask(request);
        try {
            ProcessHandle.of(Long.parseLong(id)).ifPresent(copy -> copies.put(id, copy));
        } catch (NumberFormatException e) {
            throw new IOException("the launcher cannot copy the stream", e);
        }
        if (isOver()) {
            endCopies();
        }
        return id;
    }

    /** Waits for the end of that program, and returns whether it copied everything. */
    boolean awaitCopy(String id) throws IOException {
        boolean whole = ask("wait " + id).equals("0");
        copies.remove(id);
        return whole;
    }

    void refuse(Admission reason) {
        sendLast(reason.message());
    }

    /** After a signal, only success is the line's own status. */
    void exit(int status) {
        sendLast("exit " + (signal == 0 || status == ExitCode.OK.status() ? status : SIGNAL_STATUS + signal));
    }

    private synchronized void sendLast(String message) {
        if (over) {
            return;
        }
        try {
            answer.cancel(false);
            var _ = send(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            over = true;
        }
    }

    /** Whether the line was told to end, by a signal or by the end of the launcher. */
    boolean isInterrupted() {
        return signal != 0 || isOver();
    }

    private synchronized boolean isOver() {
        return over;
    }

    /**
     * Receives messages until the launcher has gone, and interrupts {@code line} if it should end.
     *
     * @return whether the launcher left in good order, so that nothing is left in the pipes
     */
    boolean receive(BufferedReader up, Thread line) throws IOException {
        boolean left = false;
        try {
            for (String message = up.readLine(); message != null; message = up.readLine()) {
                String[] words = message.split(" ", 2);
                switch (words[0]) {
                    case "answer" -> pending().complete(words[1]);
                    case "signal" -> pass(Integer.parseInt(words[1]), line);
                    case "bye" -> left = true;
                    default -> throw new IOException("the launcher sent an unknown message");
                }
            }
            return left && signal == 0;
        } finally {
            hangUp(line);
        }
    }

    private synchronized CompletableFuture<String> pending() {
        return answer;
    }

    private void pass(int number, Thread line) {
        if (signal == 0) {
            signal = number;
            line.interrupt();
            CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .execute(() -> exit(ExitCode.INTERRUPTED.status()));
        }
    }

    private synchronized void hangUp(Thread line) {
        if (!over && signal == 0) {
            line.interrupt();
        }
        over = true;
        answer.cancel(false);
        endCopies();
    }

    /** The copies of a killed launcher would go on reading the input of its script, or wait for a full pipe. */
    private void endCopies() {
        copies.values().forEach(ProcessHandle::destroyForcibly);
    }
}
