package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;

/** Runs commands on one connection. A command that is interrupted or takes too long is also ended on the host. */
record Runner(Transport connection) {

    private static final Duration ENDING = Duration.ofSeconds(4);

    /** {@code $1} is the process group. The {@code kill} of dash does not accept {@code --}. */
    private static final ShellScript END = ShellScript.file("end-command", "stop a command");

    CommandResult run(ShellCommand command, Elevation elevation) throws InterruptedException {
        var kept = new CollectedOutput();
        int status = stream(command, elevation, new ByteArrayInputStream(command.input()), kept);
        return new CommandResult(connection.host(), command, status, kept.output(), kept.errors());
    }

    int stream(ShellCommand command, Elevation elevation, InputStream input, CommandOutput output)
            throws InterruptedException {
        var streams = new ProcessStreams(output);
        try (HostProcess process = connection.start(elevation.line(command))) {
            return streams.transfer(process, elevation.input(input), command.limit());
        } catch (InterruptedException e) {
            kill(streams, elevation);
            throw e;
        } catch (TimeoutException e) {
            kill(streams, elevation);
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "'%s' did not finish within %d s on %s and was stopped"
                            .formatted(command, command.limit().toSeconds(), connection.host()));
        } catch (OutputLimitException e) {
            kill(streams, elevation);
            throw new OperatorException(tooMuch(command), e);
        } catch (IOException e) {
            Interruptions.rethrow(e);
            throw new OperatorException(lost(command, e), e);
        }
    }

    private Failure tooMuch(ShellCommand command) {
        return new Failure(
                "'%s' wrote more than %d MiB on %s and was stopped"
                        .formatted(command, CollectedOutput.LIMIT >> 20, connection.host()),
                "reduce the output, or redirect it to a file on the host; with a single host, host exec"
                        + " has no output limit",
                ExitCode.ERROR);
    }

    private Failure lost(ShellCommand command, IOException e) {
        if (e instanceof NotBegunException) {
            return new Failure(
                    "%s was lost before '%s': %s".formatted(connection.description(), command, e.getMessage()),
                    "run the command again",
                    ExitCode.BAD_CONNECTION);
        }
        boolean reads = command.access() == ShellCommand.Access.READS;
        return new Failure(
                "%s was lost during '%s': %s".formatted(connection.description(), command, e.getMessage()),
                reads
                        ? "run the command again"
                        : "the operation may or may not have finished; check that host, then run the command again",
                ExitCode.BAD_CONNECTION);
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
        try (HostProcess killing = connection.start(elevation.line(kill))) {
            new ProcessStreams(new CollectedOutput())
                    .transfer(killing, elevation.input(InputStream.nullInputStream()), ENDING);
        } catch (IOException | InterruptedException | TimeoutException _) {
            return;
        }
    }

    /** Keeps the output of a command up to a limit, so that a host that writes without end cannot exhaust this machine's memory. */
    private static final class CollectedOutput implements CommandOutput {

        /** Bytes per stream: far more than any file read from a host, and small enough for several hosts at once. */
        static final int LIMIT = 16 << 20;

        private final ByteArrayOutputStream output = new ByteArrayOutputStream();
        private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

        @Override
        public void output(byte[] bytes) {
            keep(output, bytes);
        }

        @Override
        public void errors(byte[] bytes) {
            keep(errors, bytes);
        }

        /** @throws UncheckedIOException caused by an {@link OutputLimitException}, which ends the command */
        private static void keep(ByteArrayOutputStream kept, byte[] bytes) {
            if (kept.size() + bytes.length > LIMIT) {
                throw new UncheckedIOException(new OutputLimitException());
            }
            kept.writeBytes(bytes);
        }

        byte[] output() {
            return output.toByteArray();
        }

        byte[] errors() {
            return errors.toByteArray();
        }
    }

    /** A command wrote more output than is kept. */
    private static final class OutputLimitException extends IOException {

        private static final long serialVersionUID = 1;

        OutputLimitException() {
            super("too much output");
        }
    }
}
