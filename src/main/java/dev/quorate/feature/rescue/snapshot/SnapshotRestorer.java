package dev.quorate.feature.rescue.snapshot;

import dev.quorate.adapter.remote.Host;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.SnapshotFile.Inspection;
import dev.quorate.format.snapshot.SnapshotStatus;
import dev.quorate.kernel.output.ByteSize;
import dev.quorate.kernel.output.GoText;
import java.nio.file.Path;
import java.util.Optional;

/** Restores snapshots on this machine. */
public record SnapshotRestorer(Host host, EtcdBinaries binaries) {

    /** A restore that is ready to run: the file is complete, the directories are free, and {@code tool} can restore it. */
    record Prepared(
            RestoreRequest request,
            RestorePaths paths,
            RestoreTool tool,
            SnapshotStatus snapshot,
            Optional<String> contradiction) {

        /** Describes the restore: {@code the data directory etcd1.etcd on this machine (snapshot revision 7, 25 kB, etcdutl 3.5.30)}. */
        String described() {
            return "the data directory %s on this machine (snapshot revision %d, %s, %s)"
                    .formatted(
                            request.directories().data(),
                            snapshot.revision(),
                            ByteSize.text(snapshot.totalSize()),
                            tool.name());
        }
    }

    /**
     * @param shown see {@link SnapshotFile#shown}
     * @throws OperatorException if the file is damaged, a directory is not free, or there is no suitable tool
     */
    Prepared prepare(RestoreRequest request, Path shown) throws InterruptedException {
        RestorePaths paths = new RestorePaths(host, request.directories());
        paths.requireFree();
        Inspection snapshot = verified(request, new SnapshotFile(request.file(), shown));
        return new Prepared(
                request,
                paths,
                RestoreTool.onThisMachine(host, binaries, snapshot.clusterVersion(), request.bumps()),
                snapshot.status(),
                snapshot.contradiction());
    }

    /** @throws OperatorException if a directory of {@code request} is in use; this is known before a snapshot is fetched */
    void requireFree(RestoreRequest request) throws InterruptedException {
        new RestorePaths(host, request.directories()).requireFree();
    }

    /** @throws OperatorException if the tool fails; incomplete files are deleted then */
    void run(Prepared restore) throws InterruptedException {
        boolean done = false;
        try {
            restore.tool().restore(host, restore.request());
            done = true;
        } catch (FailureException e) {
            throw e.describedAs(e.failure().withHint("nothing was restored, and incomplete files were removed"));
        } finally {
            if (!done) {
                restore.paths().clear();
            }
        }
    }

    private static Inspection verified(RestoreRequest request, SnapshotFile file) {
        if (!request.skipHashCheck()) {
            file.checkedDigest();
        }
        return file.inspect();
    }

    /** The directories that a member is restored into. */
    static final class RestorePaths {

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
            thereBefore = host.files().exists(data);
            if (thereBefore && !emptyDirectory(data)) {
                throw inTheWay(
                        "data-dir " + GoText.quote(wanted.data().toString()) + " not empty or could not be read");
            }
            if (wanted.wal().isPresent()
                    && host.files().exists(wanted.wal().get().toAbsolutePath())) {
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
}
