package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/** Copies a file of any size from a host. */
public final class HostDownload implements CommandOutput {

    private static final Duration LIMIT = Duration.ofHours(2);

    private final OutputStream target;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    private HostDownload(OutputStream target) {
        this.target = target;
    }

    /**
     * @throws IOException if {@code target} cannot be written
     * @throws OperatorException if {@code file} cannot be read
     */
    public static void copy(Host host, Path file, OutputStream target) throws IOException, InterruptedException {
        HostDownload download = new HostDownload(target);
        try {
            if (host.stream(ShellCommand.reads("cat", "--", file).within(LIMIT), download) != 0) {
                String reason = download.errors.toString(StandardCharsets.UTF_8).strip();
                throw OperatorException.of(
                        ExitCode.IO, "cannot read %s on %s: %s".formatted(file, host.name(), reason));
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    @Override
    public void output(byte[] bytes) {
        try {
            target.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void errors(byte[] bytes) {
        errors.writeBytes(bytes);
    }
}
