package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.output.GoText;
import java.nio.file.Path;

/** The directories that a member is restored into. */
final class RestorePaths {

    private final Host host;
    private final RestoreRequest.Directories wanted;
    private boolean thereBefore;

    RestorePaths(Host host, RestoreRequest.Directories wanted) {
        this.host = host;
        this.wanted = wanted;
    }

    /** @throws OperatorException if the data directory is not empty, or the WAL directory exists */
    void requireFree() throws InterruptedException {
        Path data = wanted.data().toAbsolutePath();
        thereBefore = host.files().stat(data).isPresent();
        if (thereBefore && !emptyDirectory(data)) {
            throw inTheWay("data-dir " + GoText.quote(wanted.data().toString()) + " not empty or could not be read");
        }
        if (wanted.wal().isPresent()
                && host.files().stat(wanted.wal().get().toAbsolutePath()).isPresent()) {
            throw inTheWay("wal-dir " + GoText.quote(wanted.wal().get().toString()) + " exists");
        }
    }

    private boolean emptyDirectory(Path path) throws InterruptedException {
        return path.toFile().isDirectory() && host.files().list(path).isEmpty();
    }

    private static OperatorException inTheWay(String what) {
        return OperatorException.of(
                ExitCode.ERROR,
                what,
                "choose another directory, or move the existing one aside; existing data is never overwritten");
    }

    /** Deletes what a failed restore left behind. The directories were empty or missing before it. */
    void clear() throws InterruptedException {
        Path data = wanted.data().toAbsolutePath();
        host.files().delete(thereBefore ? data.resolve("member") : data);
        if (wanted.wal().isPresent()) {
            host.files().delete(wanted.wal().get().toAbsolutePath());
        }
    }
}
