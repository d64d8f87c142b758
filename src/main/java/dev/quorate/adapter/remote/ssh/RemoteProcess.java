package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.jspecify.annotations.Nullable;

/** One run of a command line on a connection. */
final class RemoteProcess implements HostProcess {

    private static final Duration STATUS = Duration.ofSeconds(5);
    private static final int MAX_OPENINGS = 50;
    private static final Duration BETWEEN_OPENINGS = Duration.ofMillis(20);
    private static final int SIGNALLED = 128;

    private final Connection connection;
    private final ProcessStreams streams;

    RemoteProcess(Connection connection, CommandOutput sink) {
        this.connection = connection;
        this.streams = new ProcessStreams(sink);
    }

    @Override
    public int run(String line, InputStream input, Duration limit)
            throws IOException, InterruptedException, TimeoutException {
        connection.places().acquire();
        Session session = null;
        try {
            session = open();
            Session.Command command = begin(session, line);
            streams.transfer(
                    command.getInputStream(), command.getErrorStream(), input, command.getOutputStream(), limit);
            return status(command);
        } finally {
            leave(session);
        }
    }

    /** Tries again if the server refuses a session: it still counts a session for a moment after it was closed. */
    private Session open() throws IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return CommandChannel.open(connection.client());
            } catch (OpenFailException e) {
                if (tries == MAX_OPENINGS) {
                    throw e;
                }
                Sleeper.real().sleep(BETWEEN_OPENINGS);
            } catch (IOException e) {
                throw new NotBegunException(e);
            }
        }
    }

    @Override
    public Optional<Long> group() {
        return streams.group();
    }

    private static Session.Command begin(Session session, String line) throws IOException {
        try {
            return session.exec(line);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw new IOException("the connection was closed", e);
        }
    }

    private int status(Session.Command command) throws IOException {
        command.join(STATUS.toMillis(), TimeUnit.MILLISECONDS);
        if (command.getExitStatus() != null) {
            return command.getExitStatus();
        }
        Signal signal = command.getExitSignal();
        if (signal == null) {
            throw new IOException("the connection was closed before the command finished");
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
