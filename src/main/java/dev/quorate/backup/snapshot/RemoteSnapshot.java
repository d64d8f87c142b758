package dev.quorate.backup.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.HostFileChannel;
import dev.quorate.format.snapshot.SnapshotNote;
import dev.quorate.format.snapshot.SnapshotOutline;
import dev.quorate.format.snapshot.SnapshotSample;
import dev.quorate.format.snapshot.TrailingDigest;
import dev.quorate.format.store.StoredCluster;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/**
 * A snapshot or a database that the host of a member reads by itself. This machine reads only a few of its pages; the restore tool
 * checks the rest.
 */
public final class RemoteSnapshot implements RestoreInput {
    private static final Duration MAX_DOWNLOAD_TIME = Duration.ofHours(2);

    private final Path location;
    private final SnapshotOutline outline;
    private final Origin origin;

    /** How a host gets the file. */
    @FunctionalInterface
    private interface Origin {
        Path provide(Host host, Path free) throws InterruptedException;
    }

    private RemoteSnapshot(Path location, SeekableByteChannel content, Origin origin) {
        this.location = location;
        this.outline = SnapshotOutline.of(location, content);
        this.origin = origin;
    }

    /** @throws OperatorException if the file is not a database of etcd */
    public static RemoteSnapshot onHost(Host host, Path file, long size) {
        try (HostFileChannel content = HostFileChannel.open(host, file, size)) {
            return new RemoteSnapshot(Path.of(host.name() + ":" + file), content, (_, _) -> file);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /**
     * @param url a secret, because it needs no other credentials
     * @throws OperatorException if {@code host} cannot download from {@code url}, or the file is not a database of etcd
     */
    public static RemoteSnapshot atUrl(Host host, Path location, String url, long size) {
        var content = new HostFileChannel(size, (start, length) -> {
            ShellCommand read = ShellCommand.reads(
                    "curl", "-qfsS", "-K", "-", "--connect-timeout", 5, "-r", start + "-" + (start + length - 1));
            return host.run(curl(read, location, url)).orThrow().output();
        });
        return new RemoteSnapshot(location, content, (target, free) -> {
            ShellCommand download =
                    ShellCommand.changes("curl", "-qfsS", "-K", "-", "--retry", 5, "-y", 60, "-o", free);
            target.run(curl(download, location, url).within(MAX_DOWNLOAD_TIME)).orThrow();
            return free;
        });
    }

    private static ShellCommand curl(ShellCommand command, Path location, String url) {
        return command.withInput("url = \"%s\"\n".formatted(url).getBytes(StandardCharsets.UTF_8))
                .called("download " + location + " with curl");
    }

    /** What it says of itself. Its file is the location, as an operator types it. */
    public VerifiedSnapshot described(Instant saved) {
        return VerifiedSnapshot.of(location, outline.sha256().orElse(""), saved, outline.summary());
    }

    public Optional<SnapshotNote> note() {
        return outline.note();
    }

    /** Its members and its users. */
    public StoredCluster cluster() {
        return outline.summary().cluster();
    }

    @Override
    public long newestRevision() {
        return outline.summary().status().revision();
    }

    @Override
    public boolean isDatabaseCopy() {
        return outline.sha256().isEmpty();
    }

    @Override
    public SnapshotSample sample() {
        return outline.sample();
    }

    /** @throws OperatorException if the file is no longer the one that was read */
    @Override
    public Path provide(Host host, Path free) throws InterruptedException {
        Path file = origin.provide(host, free);
        if (outline.sha256().isPresent() && !outline.sha256().get().equals(checksumOf(host, file))) {
            throw OperatorException.of(ExitCode.ERROR, location + " has changed since the plan was made", Hint.AGAIN);
        }
        return file;
    }

    private static String checksumOf(Host host, Path file) throws InterruptedException {
        return HexFormat.of()
                .formatHex(host.run(ShellCommand.reads("tail", "-c", TrailingDigest.LENGTH, "--", file))
                        .orThrow()
                        .output());
    }
}
