package dev.quorate.backup.salvage;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.LogPosition;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.format.snapshot.TrailingDigest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads copies of data directories, each with its write-ahead log, which may be in a copy of its own. */
public record CopyReader(Host here, Consumer<String> notes) {

    /**
     * @param logs those of {@code --wal-dir}, in the order of the data directories
     * @throws OperatorException if a log does not belong to its data directory
     */
    public List<SalvageSource> read(List<DataCopy> copies, List<DataCopy> logs) throws InterruptedException {
        List<DataCopy> databases = copies.stream().filter(DataCopy::hasDatabase).toList();
        boolean forAll = logs.size() == databases.size();
        List<DataCopy> wanting =
                databases.stream().filter(copy -> forAll || !copy.hasLog()).toList();
        if (!logs.isEmpty() && logs.size() != wanting.size()) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the number of WAL directories (%d) differs from the number of data directories that need one (%d)"
                            .formatted(logs.size(), wanting.size()),
                    "specify --wal-dir once for each data directory, in the same order");
        }
        Deque<DataCopy> given = new ArrayDeque<>(logs);
        List<DataCopy> loose = new ArrayList<>(
                copies.stream().filter(copy -> !copy.hasDatabase()).toList());
        List<SalvageSource> members = new ArrayList<>();
        for (DataCopy copy : databases) {
            DataCopy whole = wanting.contains(copy) && !given.isEmpty()
                    ? copy.withLogOf(given.pop())
                    : withLooseLog(copy, loose);
            try {
                member(whole).ifPresentOrElse(members::add, () -> notes.accept(copy.name() + " has no data"));
            } catch (OperatorException e) {
                if (e.failure().exitCode() != ExitCode.IO || databases.size() == 1) {
                    throw e;
                }
                notes.accept("warning: skipping %s: %s"
                        .formatted(copy.name(), e.failure().what()));
            }
        }
        for (DataCopy log : loose) {
            files(log).ifPresent(members::add);
        }
        return members;
    }

    /** A snapshot whose checksum is wrong is damaged, even if its pages look sound. */
    private Optional<SalvageSource> member(DataCopy copy) throws InterruptedException {
        boolean snapshot = !copy.hasLog()
                && TrailingDigest.within(
                        DataDirectories.databaseIn(copy.member()).toFile().length());
        Optional<SalvageSource> damaged = snapshot ? withoutLog(copy) : Optional.empty();
        return damaged.isPresent() ? damaged : examine(copy).or(() -> withoutLog(copy));
    }

    /** An archive of a whole host has the WAL directory somewhere else. Takes it out of {@code loose}. */
    private DataCopy withLooseLog(DataCopy copy, List<DataCopy> loose) throws InterruptedException {
        for (DataCopy log : copy.hasLog() ? List.<DataCopy>of() : List.copyOf(loose)) {
            Optional<SalvageSource> both = files(copy.withLogOf(log));
            if (both.isPresent() && belongTogether(both.get())) {
                loose.remove(log);
                return copy.withLogOf(log);
            }
        }
        return copy;
    }

    private Optional<SalvageSource> examine(DataCopy copy) throws InterruptedException {
        Optional<SalvageSource> found = files(copy);
        if (found.isPresent() && copy.hasSeparateLog() && !belongTogether(found.get())) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "the write-ahead log does not match the database of " + copy.name(),
                    "specify the WAL directory of the same member with --wal-dir");
        }
        return found;
    }

    /** A damaged database has keys even without its log. */
    private Optional<SalvageSource> withoutLog(DataCopy copy) {
        Path file = DataDirectories.databaseIn(copy.member());
        var none = new MemberLog(0, 0, LogPosition.START, 0, 0, 0, false, LogEnd.NONE, Optional.empty());
        return damageOf(file)
                .filter(_ -> Files.isRegularFile(file))
                .map(damage -> new DataDirectory(
                        none, Optional.empty(), Optional.of(damage + ", and there is no write-ahead log")))
                .map(data -> new SalvageSource(copy.name(), here, true, copy.member(), copy.logDirectory(), data));
    }

    /** What is wrong with a database, without a look at its log. */
    private static Optional<String> damageOf(Path file) {
        try {
            SnapshotFile database = SnapshotFile.existing(file.toString());
            if (!database.isDatabaseCopy()) {
                database.checkedDigest();
            }
            return database.inspect().contradiction().map("the database "::concat);
        } catch (OperatorException e) {
            return Optional.of(e.failure().what().replace(file.toString(), "the database"));
        }
    }

    private Optional<SalvageSource> files(DataCopy copy) throws InterruptedException {
        return DataDirectories.local()
                .examineCopy(copy.member(), copy.logDirectory())
                .map(data -> new SalvageSource(copy.name(), here, true, copy.member(), copy.logDirectory(), data));
    }

    private static boolean belongTogether(SalvageSource member) throws InterruptedException {
        DataDirectory data = member.data();
        // The log of another member makes a database look damaged, although it is sound on its own.
        Optional<MemberDatabase> database =
                data.database().isEmpty() && damageOf(member.database()).isEmpty()
                        ? member.reader().database(member.database())
                        : data.database();
        if (database.filter(found -> found.cluster().consistentIndex() > 0).isEmpty()
                || !data.log().exists()) {
            return true;
        }

        return database.orElseThrow().cluster().members().stream().anyMatch(each -> each.id() == data.memberId())
                && !member.contradicts(member);
    }
}
