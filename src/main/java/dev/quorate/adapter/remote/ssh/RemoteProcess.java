package dev.quorate.adapter.remote.ssh;

import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.jspecify.annotations.Nullable;

/** One session of the built-in client. */
final class RemoteProcess implements HostProcess {

    private static final Duration STATUS = Duration.ofSeconds(5);
    private static final int MAX_OPENINGS = 10;
    private static final Duration BETWEEN_OPENINGS = Duration.ofMillis(20);
    private static final int SIGNALLED = 128;

    private final Runnable release;
    private final Session.Command command;

    private RemoteProcess(Runnable release, Session.Command command) {
        this.release = release;
        this.command = command;
    }

    static RemoteProcess start(SSHClient client, Runnable makeRoom, Runnable release)
            throws IOException, InterruptedException {
        Session session = null;
        RemoteProcess started = null;
        try {
            session = open(client, makeRoom);
            started = new RemoteProcess(release, begin(session));
            return started;
        } finally {
            if (started == null) {
                leave(release, session);
            }
        }
    }

    /** Tries again if the server refuses a session: it still counts a session for a moment after it was closed. */
    private static Session open(SSHClient client, Runnable makeRoom) throws IOException, InterruptedException {
        for (int tries = 1; ; tries++) {
            try {
                return CommandChannel.open(client);
            } catch (OpenFailException _) {
                if (tries == MAX_OPENINGS) {
                    throw new SessionRefusedException();
                }
                makeRoom.run();
                Sleeper.real().sleep(BETWEEN_OPENINGS.multipliedBy(tries)); // sshd logs each refusal
            } catch (IOException e) {
                throw new NotBegunException(e);
            }
        }
    }

    @Override
    public OutputStream input() {
        return command.getOutputStream();
    }

    @Override
    public InputStream output() {
        return command.getInputStream();
    }

    @Override
    public InputStream errors() {
        return command.getErrorStream();
    }

    @Override
    public void close() {
        leave(release, command);
    }

    private static Session.Command begin(Session session) throws IOException {
        try {
            return session.exec(LoginShell.LINE);
        } catch (IllegalStateException e) { // sshj throws this if the server has gone
            throw new IOException("the connection was closed", e);
        }
    }

    @Override
    public int status(Duration timeout) throws IOException {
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
    private static void leave(Runnable release, @Nullable Channel session) {
        Daemons.start("ssh close", () -> {
            close(session);
            release.run();
        });
    }

    private static void close(@Nullable Channel session) {
        try {
            if (session != null) {
                session.close();
            }
        } catch (IOException _) {
            return;
        }
    }
}
