package dev.quorate.adapter.remote.ssh;

import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.FileFacts;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.adapter.remote.TransferRetry;
import dev.quorate.base.job.ByteProgress;
import dev.quorate.base.time.Sleeper;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends one file of any size to a path that does not exist yet. After a lost connection, it continues where the host's copy ends. */
final class FileUpload {

    private static final ShellScript RECEIVE = ShellScript.file("receive-file", "receive a file");
    private static final ShellScript FIND_GZIP = new ShellScript("search for gzip", "command -v gzip");

    private final SshHost host;
    private final Path local;
    private final Path path;
    private CollectedOutput reply = new CollectedOutput();
    private @Nullable CommandResult result;
    private boolean opened;
    private long arrived;
    private int attempts;

    FileUpload(SshHost host, Path local, Path path) {
        this.host = host;
        this.local = local;
        this.path = path;
    }

    /** @return the result of the last command */
    CommandResult send() throws IOException, InterruptedException {
        // Nearby, compressing takes longer than sending.
        return send(host.isDistant() && host.run(FIND_GZIP.reads()).succeeded());
    }

    CommandResult send(boolean compress) throws IOException, InterruptedException {
        new TransferRetry(Sleeper.real()).run(() -> sendRest(compress), () -> wasOpened() ? arrived + 1 : 0);
        return Objects.requireNonNull(result);
    }

    /** Whether the file on the host is ours. */
    private boolean wasOpened() {
        return opened || reply.output().length > 0;
    }

    boolean wasResumed() {
        return attempts > 1;
    }

    private void sendRest(boolean compress) throws IOException, InterruptedException {
        opened = wasOpened();
        Optional<Long> position = opened ? host.files().stat(path).map(FileFacts::size) : Optional.empty();
        long size = Files.size(local);
        arrived = Math.min(position.orElse(0L), size);
        ShellCommand command = RECEIVE.changes(
                        path, size, position.isPresent() ? arrived : "new", compress ? "gzip" : "plain")
                .called("write " + path)
                .within(SshFiles.MAX_TRANSFER_TIME);
        attempts++;
        reply = new CollectedOutput();
        try (InputStream content = Files.newInputStream(local);
                ByteProgress progress = ByteProgress.begin("copying to " + host.name(), size)) {
            content.skipNBytes(arrived);
            progress.add(arrived);
            InputStream rest = progress.counting(content);
            int status = host.stream(command, compress ? new GzipSource(rest) : rest, reply);
            result = new CommandResult(host.name(), command, status, reply.output(), reply.errors());
        }
    }
}
