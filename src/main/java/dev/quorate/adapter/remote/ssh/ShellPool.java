package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.ShellCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The long-lived shells of one connection. A command that gets none of them runs in a session of its own. */
final class ShellPool implements AutoCloseable {

    /** Leaves some of OpenSSH's default of ten sessions to streams and transfers. */
    private static final int MAX_SHELLS = 6;

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

    /**
     * A shell that was silent for longer is probed before a change. If the connection was lost in the meantime, the change
     * has then certainly not begun.
     */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(1);

    private final Transport transport;
    private final Deque<CommandShell> idle = new ArrayDeque<>();
    private int shells;
    private boolean roomWanted;
    private boolean closed;

    ShellPool(Transport transport) {
        this.transport = transport;
    }

    /**
     * A shell for {@code command}, which must be given to {@link #keep} or {@link #discard}.
     *
     * @throws TimeoutException if the host did not answer within the command's own limit
     */
    Optional<CommandShell> take(ShellCommand command, Elevation elevation)
            throws NotBegunException, SessionRefusedException, InterruptedException, TimeoutException {
        if (!CommandShell.accepts(command)) {
            return Optional.empty();
        }
        CommandShell shell = idleShell(elevation);
        if (shell == null) {
            return reserve() ? start(command, elevation) : Optional.empty();
        }
        if (command.access() != ShellCommand.Access.CHANGES || shell.silence().compareTo(MAX_SILENCE) < 0) {
            return Optional.of(shell);
        }
        return answering(
                shell,
                command,
                timeout -> shell.run(
                        ShellCommand.reads("true").within(timeout), new ProcessStreams(new CollectedOutput())));
    }

    /** A host on which no shell becomes ready, for example because of a forced command, is not tried again. */
    private Optional<CommandShell> start(ShellCommand command, Elevation elevation)
            throws NotBegunException, SessionRefusedException, InterruptedException, TimeoutException {
        CommandShell shell = null;
        try {
            shell = CommandShell.start(transport, elevation, this::makeRoom);
        } catch (NotBegunException | SessionRefusedException e) {
            throw e;
        } catch (IOException e) {
            Interruptions.rethrow(e);
            return Optional.empty();
        } finally {
            if (shell == null) {
                unreserve();
            }
        }
        Optional<CommandShell> ready = answering(shell, command, shell::awaitReady);
        if (ready.isEmpty()) {
            close();
        }
        return ready;
    }

    /** An exchange with a shell that runs nothing of the command. */
    @FunctionalInterface
    private interface Probe {
        void run(Duration timeout) throws IOException, InterruptedException, TimeoutException;
    }

    private Optional<CommandShell> answering(CommandShell shell, ShellCommand command, Probe probe)
            throws InterruptedException, TimeoutException {
        boolean hurried = command.limit().compareTo(ANSWER_TIMEOUT) <= 0;
        boolean answered = false;
        try {
            probe.run(hurried ? command.limit() : ANSWER_TIMEOUT);
            answered = true;
        } catch (IOException e) {
            Interruptions.rethrow(e);
        } catch (TimeoutException e) {
            if (hurried) {
                throw e;
            }
        } finally {
            if (!answered) {
                discard(shell);
            }
        }
        return answered ? Optional.of(shell) : Optional.empty();
    }

    /** The shell that answered last. One of another user was needed only to find out how to become root. */
    private synchronized @Nullable CommandShell idleShell(Elevation elevation) {
        CommandShell shell = idle.pollFirst();
        while (shell != null && !shell.elevation().equals(elevation)) {
            discard(shell);
            shell = idle.pollFirst();
        }
        return shell;
    }

    private synchronized boolean reserve() {
        if (closed || shells == MAX_SHELLS) {
            return false;
        }
        shells++;
        return true;
    }

    private synchronized void unreserve() {
        shells--;
    }

    synchronized void keep(CommandShell shell) {
        if (closed || roomWanted) {
            roomWanted = false;
            discard(shell);
        } else {
            idle.addFirst(shell);
        }
    }

    void discard(CommandShell shell) {
        shell.close();
        unreserve();
    }

    /** Closes an idle shell, or else the next one that becomes idle, because the server allows no further session. */
    synchronized void makeRoom() {
        CommandShell shell = idle.pollLast();
        roomWanted = shell == null && shells > 0;
        if (shell != null) {
            discard(shell);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        idle.forEach(this::discard);
        idle.clear();
    }
}
