package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.Sleeper;
import dev.quorate.format.bolt.UnreadableBlocks;
import dev.quorate.format.datadir.HostFileChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.DataFormatException;

/** Copies a file of any size from a host, compressed if that is distant. After a lost connection, it continues where it stopped. */
public final class HostDownload implements CommandOutput {

    private static final Duration LIMIT = Duration.ofHours(2);

    /** Each takes a command, and a failing disk may need seconds for it. */
    private static final int MOST_UNREADABLE = 1000;

    private final OutputStream target;
    private final AtomicLong received;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private volatile Optional<GzipDecoder> decoder = Optional.empty();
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
        var received = new AtomicLong(HostFileChannel.copyKept(host, file, target));
        new TransferRetry(Sleeper.real())
                .run(
                        () -> {
                            if (!host.isDistant() || !new HostDownload(target, received).restCompressed(host, file)) {
                                new HostDownload(target, received).rest(host, file);
                            }
                        },
                        received::get);
    }

    /**
     * Like {@link #copy}, but goes on after {@link UnreadableBlocks}, and marks them in the copy.
     *
     * @param target an empty file, which is returned
     */
    public static FileChannel copyDamaged(Host host, Path file, long size, FileChannel target)
            throws IOException, InterruptedException {
        try {
            copy(host, file, Channels.newOutputStream(target));
        } catch (OperatorException e) { // any cause other than the disk occurs again
            if (e.getCause() != null && e.failure().exitCode() == ExitCode.IO) { // it was changed in transfer
                target.truncate(0);
            }
            copyInBlocks(HostFileChannel.of(host, file, size), target, host.name() + ":" + file);
        }
        return target;
    }

    private static void copyInBlocks(SeekableByteChannel source, FileChannel target, String name) throws IOException {
        int part = 64 * UnreadableBlocks.SIZE;
        int unreadable = 0;
        for (long start = target.size() / part * part; start < source.size(); start += part) {
            byte[] bytes = new byte[(int) Math.min(part, source.size() - start)];
            unreadable += UnreadableBlocks.fill(source, ByteBuffer.wrap(bytes), start);
            Channels.newOutputStream(target.position(start)).write(bytes);
            if (unreadable > MOST_UNREADABLE) {
                throw OperatorException.of(
                        ExitCode.IO,
                        "more than %d blocks of %s cannot be read".formatted(MOST_UNREADABLE, name),
                        "copy the disk with ddrescue, and run snapshot copy --salvage on the data directory in that copy");
            }
        }
    }

    private void rest(Host host, Path file) throws IOException, InterruptedException {
        if (!receive(host, read(file))) {
            String reason = errors.toString(StandardCharsets.UTF_8).strip();
            throw OperatorException.of(ExitCode.IO, "cannot read %s on %s: %s".formatted(file, host.name(), reason));
        }
    }

    /** False if something is left, as without gzip. The plain command then shows whether the file can be read. */
    private boolean restCompressed(Host host, Path file) throws IOException, InterruptedException {
        try (var gzip = new GzipDecoder()) {
            decoder = Optional.of(gzip);
            boolean succeeded = receive(
                    host,
                    HostFileChannel.COMPRESSED
                            .reads(read(file).words().toArray())
                            .called("read " + file));
            try {
                return gzip.isComplete() && succeeded;
            } catch (DataFormatException e) {
                throw new OperatorException(
                        new Failure(
                                "%s from %s was changed in transfer".formatted(file, host.name()),
                                Hint.AGAIN,
                                ExitCode.IO),
                        e);
            }
        }
    }

    private ShellCommand read(Path file) {
        return received.get() == 0
                ? ShellCommand.reads("cat", "--", file)
                : ShellCommand.reads("tail", "-c", "+" + (received.get() + 1), "--", file);
    }

    private boolean receive(Host host, ShellCommand command) throws IOException, InterruptedException {
        try {
            return host.stream(command.within(LIMIT), this) == 0;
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
        if (!ended) {
            decoder.ifPresentOrElse(gzip -> gzip.decode(bytes, this::write), () -> write(bytes));
        }
    }

    private void write(byte[] bytes) {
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
