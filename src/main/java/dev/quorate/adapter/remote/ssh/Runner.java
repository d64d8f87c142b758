package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.RecentCheck;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Runs commands on one connection. A command that is interrupted or takes too long is also ended on the host.
 *
 * @param host its name in messages
 * @param fastestNanos the shortest time that a request has taken
 */
record Runner(String host, Transport connection, ShellPool shells, AtomicBoolean closed, AtomicLong fastestNanos)
        implements AutoCloseable {

    private static final Duration MAX_NEARBY_TIME = Duration.ofMillis(25);
    private static final int MAX_READINGS = 4;
    private static final Duration ENDING = Duration.ofSeconds(4);

    /** {@code $1} is the process group. The {@code kill} of dash does not accept {@code --}. */
    private static final ShellScript END = ShellScript.file("end-command", "stop a command");

    Runner(Transport connection) {
        this(
                connection.host(),
                connection,
                new ShellPool(connection),
                new AtomicBoolean(),
                new AtomicLong(Long.MAX_VALUE));
    }

    Runner named(String name) {
        return new Runner(name, connection, shells, closed, fastestNanos);
    }

    boolean isDistant() {
        return fastestNanos.get() > MAX_NEARBY_TIME.toNanos();
    }

    /** Runs a command in a long-lived shell if there is one for it, else in a session of its own. */
    CommandResult run(ShellCommand command, Elevation elevation) throws InterruptedException {
        long begun = System.nanoTime();
        var kept = new CollectedOutput();
        OptionalInt status = supervised(command, elevation, kept, streams -> inShell(command, elevation, streams));
        CommandResult result =
                status.isPresent() ? result(command, status.getAsInt(), kept) : runInSession(command, elevation);
        timed(begun);
        return result;
    }

    private void timed(long begun) {
        fastestNanos.accumulateAndGet(System.nanoTime() - begun, Math::min);
    }

    /** Sends {@code reads} in one request, and passes on their results in order. Without a shell, it runs only the first. */
    void runAll(List<ShellCommand> reads, Elevation elevation, Consumer<CommandResult> results)
            throws InterruptedException {
        ShellCommand first = reads.getFirst();
        Optional<CommandShell> shell = reads.size() == 1
                ? Optional.empty()
                : supervised(first, elevation, new CollectedOutput(), _ -> shells.take(first, elevation));
        if (shell.isEmpty()) {
            results.accept(run(first, elevation));
            return;
        }
        long begun = System.nanoTime();
        boolean whole = false;
        try {
            shell.get().queue(reads);
            for (ShellCommand read : reads) {
                var kept = new CollectedOutput();
                int status =
                        supervised(read, elevation, kept, streams -> shell.get().next(read.limit(), streams));
                timed(begun);
                results.accept(result(read, status, kept));
            }
            whole = true;
        } finally {
            shell.ifPresent(whole ? shells::keep : shells::discard);
        }
    }

    CommandResult runInSession(ShellCommand command, Elevation elevation) throws InterruptedException {
        for (int readings = 1; ; readings++) {
            var kept = new CollectedOutput();
            try {
                return result(
                        command, stream(command, elevation, new ByteArrayInputStream(command.input()), kept), kept);
            } catch (OperatorException e) {
                boolean repeatable = command.access() != ShellCommand.Access.CHANGES && readings < MAX_READINGS;
                if (!repeatable || !(e.getCause() instanceof BrokenOutputException)) {
                    throw e;
                }
            }
        }
    }

    /** Starts a command as the user who logged in, for an exchange of bytes in both directions without a time limit. */
    HostProcess open(ShellCommand command) throws IOException, InterruptedException {
        return HostSession.open(connection, new Elevation.None(), command, shells::makeRoom);
    }

    private CommandResult result(ShellCommand command, int status, CollectedOutput kept) {
        return new CommandResult(host, command, status, kept.output(), kept.errors());
    }

    int stream(ShellCommand command, Elevation elevation, InputStream input, CommandOutput output)
            throws InterruptedException {
        return supervised(command, elevation, output, streams -> {
            try (HostProcess process = HostSession.run(connection, elevation, command, shells::makeRoom)) {
                return streams.transfer(process, input, command.limit());
            }
        });
    }

    /** Empty if there is no shell, or if the shell was lost before it confirmed a command that may run twice. */
    private OptionalInt inShell(ShellCommand command, Elevation elevation, ProcessStreams streams)
            throws IOException, InterruptedException, TimeoutException {
        Optional<CommandShell> shell = shells.take(command, elevation);
        OptionalInt status = OptionalInt.empty();
        try {
            if (command.access() == ShellCommand.Access.CHANGES) {
                RecentCheck.beforeSending();
            }
            if (shell.isPresent()) {
                status = OptionalInt.of(shell.get().run(command, streams));
            }
        } catch (IOException e) {
            if (command.access() == ShellCommand.Access.CHANGES
                    || streams.group().isPresent()) {
                throw e;
            }
        } finally {
            shell.ifPresent(status.isPresent() ? shells::keep : shells::discard);
        }
        return status;
    }

    /** One attempt to run a command. */
    @FunctionalInterface
    private interface Attempt<T> {
        T with(ProcessStreams streams) throws IOException, InterruptedException, TimeoutException;
    }

    private <T> T supervised(ShellCommand command, Elevation elevation, CommandOutput output, Attempt<T> attempt)
            throws InterruptedException {
        var streams = new ProcessStreams(output);
        try {
            return attempt.with(streams);
        } catch (InterruptedException e) {
            kill(streams, elevation);
            throw e;
        } catch (TimeoutException e) {
            kill(streams, elevation);
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "'%s' did not finish within %d s on %s and was stopped"
                            .formatted(command, command.limit().toSeconds(), host));
        } catch (CollectedOutput.OutputLimitException e) {
            kill(streams, elevation);
            throw new OperatorException(tooMuch(command), e);
        } catch (NoShellException e) {
            throw new OperatorException(notStarted(command, e), e);
        } catch (BrokenOutputException e) {
            throw new OperatorException(broken(command, e), e);
        } catch (IOException e) {
            Interruptions.rethrow(e);
            throw new OperatorException(lost(command, e), e);
        }
    }

    boolean isOpen() {
        return !closed.get() && connection.alive();
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            shells.close();
            connection.close();
        }
    }

    private Failure tooMuch(ShellCommand command) {
        return new Failure(
                "'%s' wrote more than %d MiB on %s and was stopped"
                        .formatted(command, CollectedOutput.LIMIT >> 20, host),
                "reduce the output, or redirect it to a file on the host; with a single host, host exec"
                        + " has no output limit",
                ExitCode.ERROR);
    }

    private Failure lost(ShellCommand command, IOException e) {
        if (e instanceof SessionRefusedException) {
            return new Failure(
                    "cannot start '%s' on %s: %s".formatted(command, host, e.getMessage()),
                    "raise MaxSessions in sshd_config on that host",
                    ExitCode.BAD_CONNECTION);
        }
        if (e instanceof NotBegunException) {
            return new Failure(
                    "%s was lost before '%s': %s".formatted(connection.description(), command, e.getMessage()),
                    Hint.AGAIN,
                    ExitCode.BAD_CONNECTION);
        }
        return new Failure(
                "%s was lost during '%s': %s".formatted(connection.description(), command, e.getMessage()),
                afterUnknownResult(command),
                ExitCode.BAD_CONNECTION);
    }

    private Failure notStarted(ShellCommand command, NoShellException e) {
        return new Failure(
                "cannot start '%s' on %s: %s".formatted(command, host, e.getMessage()),
                "check that the user's login shell and sudo run commands on that host, and that no login script reads standard input",
                ExitCode.ERROR);
    }

    /** A transfer continues after a bad connection, so that exit code is only for output whose beginning is good. */
    private Failure broken(ShellCommand command, BrokenOutputException e) {
        return new Failure(
                "the output of '%s' on %s %s".formatted(command, host, e.getMessage()),
                afterUnknownResult(command)
                        .plus("; ", "if the error repeats, check the host's login scripts, and log_output in sudoers"),
                e.isResumable() ? ExitCode.BAD_CONNECTION : ExitCode.IO);
    }

    private static Hint afterUnknownResult(ShellCommand command) {
        return command.access() == ShellCommand.Access.READS
                ? Hint.AGAIN
                : Hint.fix("the operation may or may not have finished; check that host")
                        .thenRepeat();
    }

    /**
     * Ends the whole process group with another command, which runs as the same user: sshd may not signal processes of root.
     * It runs on its own thread, so that a second Ctrl-C does not prevent it.
     */
    private void kill(ProcessStreams streams, Elevation elevation) throws InterruptedException {
        streams.group().ifPresent(group -> {
            Thread ending = Daemons.start("ssh kill", () -> end(group, elevation));
            try {
                ending.join(ENDING);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void end(long group, Elevation elevation) {
        ShellCommand kill = END.changes(group);
        try (HostProcess killing = HostSession.open(connection, elevation, kill, shells::makeRoom)) {
            new ProcessStreams(new CollectedOutput()).transfer(killing, InputStream.nullInputStream(), ENDING);
        } catch (IOException | InterruptedException | TimeoutException _) {
            return;
        }
    }
}
