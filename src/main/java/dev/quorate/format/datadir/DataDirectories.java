package dev.quorate.format.datadir;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.bolt.DamagedException;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads data directories of members. */
public final class DataDirectories {

    private static final int MOST_READINGS = 4;

    private final DirectoryFiles files;

    DataDirectories(DirectoryFiles files) {
        this.files = files;
    }

    /** Those of this machine. */
    public static DataDirectories local() {
        return new DataDirectories(new CopiedFiles());
    }

    /** Those of {@code host}. */
    public static DataDirectories on(Host host) {
        return new DataDirectories(new HostDirectoryFiles(host));
    }

    /** Reads a data directory whose write-ahead log is where etcd puts it. See {@link #read(Path, Path)}. */
    public Optional<DataDirectory> read(Path dataDirectory) throws InterruptedException {
        return read(dataDirectory, dataDirectory.resolve("member").resolve("wal"));
    }

    /**
     * Reads a data directory. Files that a running member changes while they are read can look damaged, so damage counts only
     * if it is found twice in a row, with the log at the same place.
     *
     * @param logDirectory the one of {@code --wal-dir}
     * @return empty if no member has started with it yet: there is no write-ahead log
     * @throws OperatorException if a file cannot be read; one that is damaged is no error
     */
    public Optional<DataDirectory> read(Path dataDirectory, Path logDirectory) throws InterruptedException {
        Optional<DataDirectory> found = readOnce(dataDirectory, logDirectory);
        for (int readings = 1; found.isPresent() && !found.get().startable(); readings++) {
            DataDirectory before = found.get();
            if (readings == MOST_READINGS) {
                return Optional.of(new DataDirectory(before.log(), before.database(), Optional.empty()));
            }
            found = readOnce(dataDirectory, logDirectory);
            if (found.filter(again ->
                            again.log().equals(before.log()) && again.damage().equals(before.damage()))
                    .isPresent()) {
                break;
            }
        }
        return found;
    }

    private Optional<DataDirectory> readOnce(Path dataDirectory, Path logDirectory) throws InterruptedException {
        try {
            Optional<MemberLog> log = LogReader.read(files, logDirectory);
            return log.isPresent() ? Optional.of(withDatabase(dataDirectory, log.get())) : Optional.empty();
        } catch (ClosedByInterruptException e) {
            throw interruption(e);
        } catch (IOException e) {
            String reason = e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
            throw new OperatorException(
                    Failure.of(ExitCode.IO, "cannot read the data directory " + dataDirectory + ": " + reason), e);
        }
    }

    private static InterruptedException interruption(ClosedByInterruptException thrown) {
        InterruptedException interruption = new InterruptedException("interrupted while a data directory was read");
        interruption.initCause(thrown);
        Thread.interrupted();
        return interruption;
    }

    private DataDirectory withDatabase(Path dataDirectory, MemberLog log) throws IOException, InterruptedException {
        Optional<String> damage = log.damage().map(what -> "the write-ahead log file " + what);
        Path snap = dataDirectory.resolve("member").resolve("snap");
        // Listed first: a running member writes its database before a snapshot.
        RaftSnapshots snapshots = new RaftSnapshots(files.names(snap));
        try (SeekableByteChannel channel = files.open(snap.resolve("db"))) {
            MemberDatabase database = DatabaseReader.read(channel);
            return new DataDirectory(log, Optional.of(database), damage.or(() -> snapshots.mismatch(log, database)));
        } catch (DamagedException e) {
            return new DataDirectory(log, Optional.empty(), damage.or(() -> Optional.of("the database " + e.what())));
        } catch (NoSuchFileException e) {
            return new DataDirectory(log, Optional.empty(), damage.or(() -> Optional.of("the database is missing")));
        }
    }
}
