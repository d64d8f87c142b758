package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/** Copies a file of any size from a host. After a lost connection, it continues where it stopped. */
public final class HostDownload implements CommandOutput {

    private static final Duration LIMIT = Duration.ofHours(2);

    private final OutputStream target;
    private final AtomicLong received;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private boolean ended;

    private HostDownload(OutputStream target, AtomicLong received) {
        this.target = target;
        this.received = received;
    }

    /**
     * @throws IOException if {@code target} cannot be written
     * @throws OperatorException if {@code file} cannot be read
     */
    public static void copy(Host host, Path file, OutputStream target) throws IOException, InterruptedException {
        var received = new AtomicLong();
        new TransferRetry(Sleeper.real()).run(() -> new HostDownload(target, received).rest(host, file), received::get);
    }

    private void rest(Host host, Path file) throws IOException, InterruptedException {
        ShellCommand read = received.get() == 0
                ? ShellCommand.reads("cat", "--", file)
                : ShellCommand.reads("tail", "-c", "+" + (received.get() + 1), "--", file);
        try {
            if (host.stream(read.within(LIMIT), this) != 0) {
                String reason = errors.toString(StandardCharsets.UTF_8).strip();
                throw OperatorException.of(
                        ExitCode.IO, "cannot read %s on %s: %s".formatted(file, host.name(), reason));
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } finally {
            end();
        }
    }

    /** What a lost connection still delivers must not be mixed with the next attempt. */
    private synchronized void end() {
        ended = true;
    }

    @Override
    public synchronized void output(byte[] bytes) {
        if (ended) {
            return;
        }
        try {
            target.write(bytes);
            received.addAndGet(bytes.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void errors(byte[] bytes) {
        errors.writeBytes(bytes);
    }
}
