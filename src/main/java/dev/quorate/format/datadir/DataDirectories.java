package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.reading.ReadScope;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.bolt.UnreadableBlockException;
import dev.quorate.format.store.Integrity;
import dev.quorate.format.store.StoredCluster;
import dev.quorate.format.store.StoredMessage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** Reads data directories of members. */
public final class DataDirectories {

    /** The name that a database gets if it differs from those of the majority. A note then takes its place. */
    public static final String DIFFERING_DATABASE = "db.differs";

    private static final int MAX_READINGS = 4;

    private final DirectoryFiles files;

    /** Tells apart the results that a host remembers. */
    private enum Query {
        IDENTITY,
        END,
        START,
        RUNNING,
        DATABASE
    }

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
     * if the next reading confirms it.
     *
     * @param logDirectory the one of {@code --wal-dir}
     * @return empty if no member has started with it yet: there is no write-ahead log
     * @throws OperatorException if a file cannot be read; one that is damaged is no error
     */
    public Optional<DataDirectory> read(Path dataDirectory, Path logDirectory) throws InterruptedException {
        return files.once(
                Query.END, List.of(logDirectory, snap(dataDirectory)), () -> readEnd(dataDirectory, logDirectory));
    }

    private Optional<DataDirectory> readEnd(Path dataDirectory, Path logDirectory) throws InterruptedException {
        return settled(dataDirectory, () -> {
            List<String> names = LogReader.names(files, logDirectory);
            if (names.isEmpty()) {
                return Optional.empty();
            }
            try (Pending<SnapDirectory> snap =
                    files.ask(() -> reading(dataDirectory, () -> readSnap(dataDirectory, logDirectory)))) {
                Optional<MemberLog> log = LogReader.readEnd(files, logDirectory, names);
                return log.map(snap.get()::with);
            }
        });
    }

    /** Like {@link #read(Path, Path)}, but reads the log to its end only if something looks damaged. */
    public Optional<StoredIdentity> identity(Path dataDirectory, Path logDirectory) throws InterruptedException {
        return files.once(
                List.of(Query.IDENTITY, dataDirectory),
                List.of(logDirectory),
                () -> readIdentity(dataDirectory, logDirectory));
    }

    /** For a data directory whose write-ahead log is where etcd puts it. */
    public Optional<StoredIdentity> identity(Path dataDirectory) throws InterruptedException {
        return identity(dataDirectory, dataDirectory.resolve("member").resolve("wal"));
    }

    private Optional<StoredIdentity> readIdentity(Path dataDirectory, Path logDirectory) throws InterruptedException {
        List<String> names = reading(dataDirectory, () -> LogReader.names(files, logDirectory));
        if (names.isEmpty()) {
            return Optional.empty();
        }
        var members = new RaftMembers(files, snap(dataDirectory), logDirectory);
        try (Pending<Optional<MemberDatabase>> stored = files.ask(() -> unlessDamaged(dataDirectory, members::read))) {
            Optional<StoredMessage> ids =
                    reading(dataDirectory, () -> LogReader.readMetadata(files, logDirectory.resolve(names.getLast())));
            Optional<MemberDatabase> database = stored.get();
            if (ids.isEmpty() || database.isEmpty()) {
                return read(dataDirectory, logDirectory).map(DataDirectory::identity);
            }
            return Optional.of(new StoredIdentity(ids.get().number(1), ids.get().number(2), database));
        }
    }

    /**
     * Checks all that etcd reads at its start, and finds what can be saved if it would not start. This reads every file of the
     * log, so it is for members that do not run.
     *
     * @param largest the database is checked if it has at most this many bytes, or if anything else is damaged
     * @return empty if there is neither a log nor a database with data
     */
    public Optional<DataDirectory> examine(Path dataDirectory, Path logDirectory, long largest)
            throws InterruptedException {
        var check = new StartCheck(files, snap(dataDirectory), logDirectory);
        return files.once(
                List.of(Query.START, largest),
                List.of(logDirectory, snap(dataDirectory)),
                () -> settled(dataDirectory, () -> check.run(largest, false)));
    }

    /** Like {@link #examine}, with all pages and any contradiction, for a copy whose {@code member} directory may have another name. */
    public Optional<DataDirectory> examineCopy(Path member, Path logDirectory) throws InterruptedException {
        return reading(
                member, () -> new StartCheck(files, member.resolve("snap"), logDirectory).run(Long.MAX_VALUE, true));
    }

    /** Checks {@code database}, which may be any tree of a file, and compares it with the log up to its consistent index. */
    public Integrity check(BoltDatabase database, Path logDirectory) throws InterruptedException {
        return reading(logDirectory, () -> {
            try {
                StoredCluster cluster = DatabaseReader.read(database).cluster();
                var writes = new LoggedWrites();
                LogContents log = LogReader.readAll(files, logDirectory, writes).contents();
                return LogCheck.run(database, cluster, writes, log, true);
            } catch (DamagedException e) {
                return new Integrity.Damaged(e.what());
            }
        });
    }

    /** Checks the database of a member that runs, if it has at most {@code largest} bytes. */
    public Integrity checkRunning(Path dataDirectory, Path logDirectory, long largest) throws InterruptedException {
        var check = new RunningCheck(files, snap(dataDirectory).resolve("db"), logDirectory);
        return files.once(
                List.of(Query.RUNNING, dataDirectory, logDirectory, largest),
                List.of(),
                () -> reading(dataDirectory, () -> check.run(largest)));
    }

    /** Like {@link #checkRunning}, on the bytes with which {@code justRead} was read. Only damage is confirmed on the host. */
    public Integrity checkAsRead(DataDirectory justRead, Path dataDirectory, long largest) throws InterruptedException {
        Path log = justRead.log().end().file();
        Path logDirectory = log.resolveSibling("");
        Optional<DirectoryFiles> kept = files.asLastRead(log);
        if (kept.isPresent() && !justRead.logEndsBefore(justRead)) {
            var check = new RunningCheck(kept.get(), snap(dataDirectory).resolve("db"), logDirectory);
            Integrity found = files.once(
                    List.of(justRead, largest), List.of(), () -> reading(dataDirectory, () -> check.run(largest)));
            if (!(found instanceof Integrity.Damaged)) {
                return found;
            }
        }
        return checkRunning(dataDirectory, logDirectory, largest);
    }

    /** The revision in the database alone; 0 if that is missing or damaged. */
    public long revision(Path dataDirectory) throws InterruptedException {
        return database(databaseIn(dataDirectory.resolve("member")))
                .map(MemberDatabase::revision)
                .orElse(0L);
    }

    /** What a database or a snapshot says, without a check of all its pages; empty if it is missing or damaged. */
    public Optional<MemberDatabase> database(Path file) throws InterruptedException {
        return files.once(List.of(Query.DATABASE, file), List.of(file.resolveSibling("")), () -> readDatabase(file));
    }

    private Optional<MemberDatabase> readDatabase(Path file) throws InterruptedException {
        return unlessDamaged(file, () -> {
            try (SeekableByteChannel channel = files.open(file)) {
                return DatabaseReader.read(channel);
            }
        });
    }

    /** The last revisions of a database or a snapshot; empty if it is missing or damaged. */
    public Optional<NewestChanges> newestChanges(Path file) throws InterruptedException {
        Optional<MemberDatabase> database = readDatabase(file);
        if (database.isEmpty()) {
            return Optional.empty();
        }
        return unlessDamaged(file, () -> {
            try (SeekableByteChannel channel = files.open(file)) {
                return NewestChanges.read(channel, database.get());
            }
        });
    }

    /**
     * Counts the write requests with which a log continues {@code base}.
     *
     * @return empty unless the earlier requests in the log have led to {@code base}
     */
    public OptionalLong writesAfter(NewestChanges base, Path logDirectory, LogEntries entries)
            throws InterruptedException {
        return reading(logDirectory, () -> {
            var comparison = new LogComparison(base, entries);
            LogReader.readAll(files, logDirectory, comparison);
            return comparison.laterWrites();
        });
    }

    /**
     * Reads the whole database and the log of a directory that no member uses.
     *
     * @throws OperatorException also if one of them is damaged
     */
    public HeldKeys keys(Path dataDirectory, Path logDirectory, long applied) throws InterruptedException {
        return reading(dataDirectory, () -> {
            try {
                return HeldKeys.read(files, snap(dataDirectory).resolve("db"), logDirectory, applied);
            } catch (DamagedException e) {
                throw new IOException("its database " + e.what(), e);
            }
        });
    }

    /** The version that the log last gives its cluster; empty if that entry is gone. */
    public Optional<EtcdVersion> clusterVersion(Path logDirectory) throws InterruptedException {
        List<EtcdVersion> versions = new ArrayList<>();
        reading(
                logDirectory,
                () -> LogReader.readAll(files, logDirectory, record -> {
                    Optional<LoggedRequest> request =
                            record.kind() == LogFile.ENTRY ? LoggedRequest.of(record.content()) : Optional.empty();
                    if (request.isPresent()) {
                        request.get().clusterVersion().ifPresent(versions::add);
                    }
                }));
        return versions.reversed().stream().findFirst();
    }

    /** Receives an entry of a log, with its request unless it changes the members or has no data. */
    @FunctionalInterface
    public interface RequestListener {
        void take(long index, Optional<StoredMessage> request) throws IOException, DamagedException;
    }

    /** Passes on {@code entries} in order, without those that a later leader has replaced. */
    public void requests(Path logDirectory, LogEntries entries, RequestListener listener) throws InterruptedException {
        var taken = new AtomicLong();
        reading(
                logDirectory,
                () -> LogReader.readAll(files, logDirectory, record -> {
                    StoredMessage entry = record.content();
                    LogPosition position = LogContents.positionOf(entry);
                    if (record.kind() == LogFile.ENTRY && position.index() > taken.get() && entries.has(position)) {
                        taken.set(position.index());
                        listener.take(
                                position.index(),
                                entry.number(1) != 0 || entry.all(4).isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(
                                                StoredMessage.of(entry.all(4).getLast())));
                    }
                }));
    }

    /** Whether {@code log} ends as etcd leaves it, so that nothing suggests that it had later entries. */
    public boolean endsCleanly(MemberLog log) throws InterruptedException {
        return log.exists()
                && log.damage().isEmpty()
                && reading(log.end().file(), () -> {
                    try (SeekableByteChannel channel = files.open(log.end().file())) {
                        return log.end().isClean(channel);
                    }
                });
    }

    /** The last entry that {@code log} shows to be committed, also in the records after a lost sector. */
    public long lastCommitted(MemberLog log) throws InterruptedException {
        if (!log.exists() || endsCleanly(log)) {
            return log.commitIndex();
        }
        return reading(log.end().file(), () -> {
            try (SeekableByteChannel channel = files.open(log.end().file())) {
                return Math.max(log.commitIndex(), log.end().laterCommit(channel));
            } catch (UnreadableBlockException _) {
                return log.commitIndex();
            }
        });
    }

    /** Whether {@code name} is that of a file of a write-ahead log. */
    public static boolean isLogFile(String name) {
        return LogReader.isLogFile(name);
    }

    /**
     * Writes the entries of {@code part} to {@code out}, as records that belong at the end of the log {@code onto}.
     *
     * @return the index that the last of them has there
     */
    public long transfer(Path logDirectory, UsablePart part, MemberLog onto, OutputStream out)
            throws InterruptedException {
        return reading(logDirectory, () -> {
            var transfer = new LogTransfer(part, onto, out);
            LogReader.readAll(files, logDirectory, transfer);
            return transfer.end();
        });
    }

    private static Path snap(Path dataDirectory) {
        return dataDirectory.resolve("member").resolve("snap");
    }

    @FunctionalInterface
    private interface Attempt<T> {

        T run() throws IOException, InterruptedException;
    }

    @FunctionalInterface
    private interface Parse<T> {

        T run() throws IOException, DamagedException, InterruptedException;
    }

    private static <T> Optional<T> unlessDamaged(Path path, Parse<T> parse) throws InterruptedException {
        return reading(path, () -> {
            try {
                return Optional.of(parse.run());
            } catch (DamagedException | NoSuchFileException _) {
                return Optional.empty();
            }
        });
    }

    private static Optional<DataDirectory> settled(Path dataDirectory, Attempt<Optional<DataDirectory>> once)
            throws InterruptedException {
        Optional<DataDirectory> found = reading(dataDirectory, once);
        for (int readings = 1; found.isPresent() && !found.get().startable(); readings++) {
            DataDirectory before = found.get();
            if (readings == MAX_READINGS) {
                return Optional.of(new DataDirectory(before.log(), before.database(), Optional.empty()));
            }
            found = reading(dataDirectory, once);
            if (found.filter(again -> confirms(again, before)).isPresent()) {
                break;
            }
        }
        return found;
    }

    /** A log that ends before the database of an earlier reading lacks entries, even if it grows. */
    private static boolean confirms(DataDirectory again, DataDirectory before) {
        return (again.log().equals(before.log()) && again.damage().equals(before.damage()))
                || (again.log().damage().isEmpty() && again.logEndsBefore(before));
    }

    private static <T> T reading(Path dataDirectory, Attempt<T> attempt) throws InterruptedException {
        try (var _ = ReadScope.unremembered()) {
            return attempt.run();
        } catch (ClosedByInterruptException e) {
            throw interruption(e);
        } catch (IOException e) {
            String reason = e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
            throw new OperatorException(
                    Failure.of(ExitCode.IO, "cannot read the data directory " + dataDirectory + ": " + reason), e);
        }
    }

    private static InterruptedException interruption(ClosedByInterruptException thrown) {
        InterruptedException interruption = new InterruptedException("interrupted while reading a data directory");
        interruption.initCause(thrown);
        Thread.interrupted();
        return interruption;
    }

    /** The content of {@code member/snap}. There is either a database or damage. */
    private record SnapDirectory(RaftSnapshots snapshots, Optional<MemberDatabase> database, Optional<String> damage) {

        DataDirectory with(MemberLog log) {
            return new DataDirectory(
                    log,
                    database,
                    log.damage()
                            .map(what -> "the write-ahead log file " + what)
                            .or(() -> damage)
                            .or(() -> database.flatMap(found -> snapshots.mismatch(log, found))));
        }
    }

    private SnapDirectory readSnap(Path dataDirectory, Path logDirectory) throws IOException, InterruptedException {
        Path snap = snap(dataDirectory);
        // Listed first: a running member writes its database before a snapshot.
        RaftSnapshots snapshots = new RaftSnapshots(files.names(snap));
        try {
            MemberDatabase database = new RaftMembers(files, snap, logDirectory).read();
            return new SnapDirectory(snapshots, Optional.of(database), Optional.empty());
        } catch (DamagedException e) {
            return new SnapDirectory(
                    snapshots, Optional.empty(), Optional.of("the database " + damage(files, snap, e)));
        } catch (NoSuchFileException e) {
            return new SnapDirectory(snapshots, Optional.empty(), Optional.of("the database is missing"));
        }
    }

    /** Why the database in {@code snap} cannot be read. */
    static String damage(DirectoryFiles files, Path snap, DamagedException found)
            throws IOException, InterruptedException {
        return files.names(snap).contains(DIFFERING_DATABASE)
                ? "differed from those of the majority, and was renamed to " + DIFFERING_DATABASE
                : found.what();
    }

    /** @param member the directory that contains {@code snap} */
    public static Path databaseIn(Path member) {
        return member.resolve("snap").resolve("db");
    }
}
