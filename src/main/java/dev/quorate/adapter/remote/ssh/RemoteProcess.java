package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.jspecify.annotations.Nullable;

/** One run of a command line on a connection. Standard output, standard error and standard input flow at the same time. */
final class RemoteProcess {

    private static final int PIECE = 32 * 1024;
    private static final Duration STATUS = Duration.ofSeconds(5);
    private static final int MOST_OPENINGS = 50;
    private static final Duration BETWEEN_OPENINGS = Duration.ofMillis(20);
    private static final int SIGNALLED = 128;

    private final Connection connection;
    private final CommandOutput sink;
    private final GroupMark mark;

    RemoteProcess(Connection connection, CommandOutput sink) {
        this.connection = connection;
        this.sink = sink;
        this.mark = new GroupMark(this::errors);
    }

    /** The transfer of one stream. */
    @FunctionalInterface
    private interface Flow {
        void run() throws IOException;
    }

    /**
     * @return the exit status; 128 plus the signal number if a signal ended the command
     * @throws TimeoutException if the command did not end within {@code limit}; it keeps running, as after an interruption
     * @throws NotBegunException if the connection was lost before the command was sent
     * @throws IOException if the connection was lost later
     */
    int run(String line, InputStream input, Duration limit) throws IOException, InterruptedException, TimeoutException {
        connection.places().acquire();
        Session session = null;
        try {
            session = open();
            Session.Command command = begin(session, line);
            CompletableFuture<Void> reading = both(
                    start(() -> pass(command.getInputStream(), this::output)),
                    start(() -> passErrors(command.getErrorStream())));
            var _ = start(() -> feed(input, command.getOutputStream()));
            await(reading, limit);
            return status(command);
        } finally {
            leave(session);
        }
    }

    /** Tries again if the server refuses a session: it still counts a session for a moment after it was closed. */
    private Session open() throws IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return connection.client().startSession();
            } catch (OpenFailException e) {
                if (tries == MOST_OPENINGS) {
                    throw e;
                }
                Sleeper.real().sleep(BETWEEN_OPENINGS);
            } catch (IllegalStateException e) {
                throw new NotBegunException(new IOException("the connection has ended", e));
            } catch (IOException e) {
                throw new NotBegunException(e);
            }
        }
    }

    /** The process group on the host, once it is known. */
    Optional<Long> group() {
        return mark.group().isPresent() ? Optional.of(mark.group().getAsLong()) : Optional.empty();
    }

    private static Session.Command begin(Session session, String line) throws IOException {
        try {
            return session.exec(line);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw new IOException("the connection has ended", e);
        }
    }

    /** Completes when both streams end, or as soon as one fails, even with an {@code Error}: the other may never end. */
    private static CompletableFuture<Void> both(CompletableFuture<Void> one, CompletableFuture<Void> other) {
        CompletableFuture<Void> both = CompletableFuture.allOf(one, other);
        for (CompletableFuture<Void> each : List.of(one, other)) {
            var _ = each.exceptionally(thrown -> {
                both.completeExceptionally(thrown);
                return null;
            });
        }
        return both;
    }

    private static void await(CompletableFuture<Void> reading, Duration limit)
            throws IOException, InterruptedException, TimeoutException {
        try {
            reading.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw broken(e);
        }
    }

    private static IOException broken(ExecutionException thrown) {
        ConnectFailure.cause(thrown, Error.class).ifPresent(error -> {
            throw error;
        });
        return ConnectFailure.cause(thrown, IOException.class)
                .orElseGet(() -> new IOException("its output cannot be read", thrown));
    }

    private int status(Session.Command command) throws IOException {
        command.join(STATUS.toMillis(), TimeUnit.MILLISECONDS);
        if (command.getExitStatus() != null) {
            return command.getExitStatus();
        }
        Signal signal = command.getExitSignal();
        if (signal == null) {
            throw new IOException("the connection ended before the command");
        }
        return SIGNALLED + number(signal);
    }

    private static int number(Signal signal) {
        return switch (signal) {
            case HUP -> 1;
            case INT -> 2;
            case QUIT -> 3;
            case ABRT -> 6;
            case KILL -> 9;
            case SEGV -> 11;
            case PIPE -> 13;
            case TERM -> 15;
            default -> 0;
        };
    }

    private static CompletableFuture<Void> start(Flow flow) {
        Runnable run = () -> {
            try {
                flow.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        return CompletableFuture.runAsync(run, task -> Daemons.start("ssh stream", task));
    }

    private interface Taker {
        void take(byte[] bytes);
    }

    private static void pass(InputStream stream, Taker taker) throws IOException {
        byte[] piece = new byte[PIECE];
        for (int length = stream.read(piece); length >= 0; length = stream.read(piece)) {
            taker.take(Arrays.copyOf(piece, length));
        }
    }

    private void passErrors(InputStream stream) throws IOException {
        pass(stream, mark::take);
        mark.finish();
    }

    /**
     * A command may end before it has read everything: its exit status shows whether that matters. The stream is flushed
     * before it is closed, because flushing waits for room in the window, while closing alone discards what does not fit
     * (sshj's {@code ChannelOutputStream}).
     */
    private static void feed(InputStream input, OutputStream stream) {
        try (stream) {
            byte[] piece = new byte[PIECE];
            for (int length = input.read(piece); length >= 0; length = input.read(piece)) {
                stream.write(piece, 0, length);
            }
            stream.flush();
        } catch (IOException _) {
            return;
        }
    }

    private synchronized void output(byte[] bytes) {
        sink.output(bytes);
    }

    private synchronized void errors(byte[] bytes) {
        sink.errors(bytes);
    }

    /**
     * Closes the session in the background, because closing waits for the command to end. Its permit is released only
     * afterwards: the server counts sessions that are not closed.
     */
    private void leave(@Nullable Session session) {
        Daemons.start("ssh close", () -> {
            close(session);
            connection.places().release();
        });
    }

    private static void close(@Nullable Session session) {
        try {
            if (session != null) {
                session.close();
            }
        } catch (IOException _) {
            return;
        }
    }
}
