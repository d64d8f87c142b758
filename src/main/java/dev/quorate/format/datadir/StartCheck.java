package dev.quorate.format.datadir;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.format.bolt.BoltDatabase;
import dev.quorate.format.bolt.DamagedException;
import dev.quorate.format.store.Integrity;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Judges the log, the raft snapshots and the database of a member separately, as etcd does at its start. */
record StartCheck(DirectoryFiles files, Path snap, Path logDirectory) {

    /** Since this version, etcd takes its raft snapshot from the log, and does not read the {@code .snap} files. */
    private static final EtcdVersion WITHOUT_SNAPSHOT_FILES = new EtcdVersion(3, 7, 0);

    /**
     * Empty if there is neither a log nor a database that was ever used.
     *
     * @param largest the database is checked if it has at most this many bytes, or if the log is of no use
     * @param strict see {@link LogCheck#run}
     */
    Optional<DataDirectory> run(long largest, boolean strict) throws IOException, InterruptedException {
        var writes = new LoggedWrites();
        LogReader reader = LogReader.readAll(files, logDirectory, writes);
        MemberLog log = reader.log();
        Optional<String> damage = log.exists()
                ? log.damage().map(what -> "the write-ahead log file " + what)
                : Optional.of("the write-ahead log is missing from " + logDirectory);
        Optional<MemberDatabase> database = Optional.empty();
        Integrity integrity;
        long applied = 0;
        try (SeekableByteChannel channel = files.open(snap.resolve("db"));
                BoltDatabase file = BoltDatabase.open(channel)) {
            MemberDatabase found = new RaftMembers(files, snap, logDirectory).read(file);
            applied = found.cluster().consistentIndex();
            damage = damage.isPresent() ? damage : mismatch(reader, found);
            Optional<Integrity> skipped =
                    damage.isPresent() ? Optional.empty() : DatabaseReader.tooLarge(file, largest);
            files.readAhead(snap.resolve("db"), file.size());
            integrity = skipped.isPresent()
                    ? skipped.get()
                    : LogCheck.run(file, found.cluster(), writes, reader.contents(), strict);
            files.requireReadable(snap.resolve("db"));
            database = Optional.of(found);
        } catch (DamagedException e) {
            integrity = new Integrity.Damaged(DataDirectories.damage(files, snap, e));
        } catch (NoSuchFileException _) {
            integrity = new Integrity.Damaged("is missing");
        }
        if (integrity instanceof Integrity.Damaged(String reason)) {
            damage = both(damage, "the database " + reason);
        }
        Optional<UsablePart> part = damage.isEmpty() ? Optional.empty() : usablePart(database, reader, applied);
        return log.exists()
                        || (part.isPresent()
                                && database.filter(StartCheck::wasUsed).isPresent())
                ? Optional.of(new DataDirectory(
                        log, database, damage, part, reader.contents().entries(), Optional.empty(), integrity))
                : Optional.empty();
    }

    /** The start of a log does not replace a damaged database that has {@code applied} more: a salvage gets more from both. */
    private static Optional<UsablePart> usablePart(Optional<MemberDatabase> database, LogReader reader, long applied) {
        return UsablePart.of(database, reader.contents())
                .filter(part -> part.last().index() >= applied);
    }

    /** A member that is started without data leaves a database, too. */
    private static boolean wasUsed(MemberDatabase database) {
        return database.revision() > 1 || !database.cluster().users().isEmpty();
    }

    private static Optional<String> both(Optional<String> first, String second) {
        return Optional.of(first.map(text -> text + ", and ").orElse("") + second);
    }

    private Optional<String> mismatch(LogReader reader, MemberDatabase database)
            throws IOException, InterruptedException {
        MemberLog log = reader.log();
        long applied = database.cluster().consistentIndex();
        long last = log.last().index();
        if (applied > last) {
            return Optional.of("the log ends at index %d, but the database is at index %d".formatted(last, applied));
        }
        LogEntries entries = reader.contents().entries();
        if (entries.areSupersededBy(database.cluster())) {
            return Optional.of(
                    "the database and the write-ahead log do not belong together: entry %d is of term %d in the database, but of term %d in the log"
                            .formatted(applied, database.cluster().term(), entries.termOf(applied)));
        }
        RaftSnapshots snapshots = RaftSnapshots.undamaged(files, snap);
        long start = database.storageVersion()
                        .filter(version -> version.atLeast(WITHOUT_SNAPSHOT_FILES))
                        .isPresent()
                ? reader.contents().snapshot().index()
                : snapshots.newestIndex(log.commitIndex());
        long reached = entries.endAfter(start).map(LogPosition::index).orElse(start);
        return reached < last
                ? Optional.of("log entry %d is missing, and no intact raft snapshot contains it".formatted(reached + 1))
                : snapshots.mismatch(log, database);
    }
}
