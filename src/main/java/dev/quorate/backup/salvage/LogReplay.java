package dev.quorate.backup.salvage;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.datadir.DataDirectory;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.MemberDatabase;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.datadir.UsablePart;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Turns the files of a stopped member into a snapshot that has everything in its write-ahead log. All work is done on a copy on the
 * same host.
 *
 * <p>A member does not know of its last entries whether they are committed, and {@code --force-new-cluster} drops those,
 * although clients may have been told that they were written. So the copy's log gets a record that all of it is committed.
 *
 * @param directory for the copy; it is created, and deleted after a success
 */
public record LogReplay(SalvageSource member, Path directory, SalvageTools tools) {

    public static final Duration TIMEOUT = Duration.ofMinutes(30);

    public static final ShellScript COPY = ShellScript.file("copy-data", "copy the data directory");

    private static final ShellScript APPEND =
            new ShellScript("complete the log", "truncate -s \"$2\" -- \"$1\" && cat >>\"$1\"");

    private static final ShellScript KEEP = ShellScript.file("keep-database", "keep the surviving data");
    private static final ShellScript APPLY = ShellScript.file("apply-log", "apply the log to the copied data");

    /**
     * Saves as much as can be saved, also of damaged files.
     *
     * @param others has the database that the log continues, if that is not its own
     * @throws OperatorException if etcd does not start with the copy, or does not apply all entries
     */
    public VerifiedSnapshot saveTo(Path file, CombinedData others) throws InterruptedException {
        return download(run(file, others), file);
    }

    /**
     * Like {@link #saveTo}, but the result is the database file {@code target} on the host, which may be a hard link and must only be read.
     *
     * @param local a file on this machine, next to which temporary files may be written
     */
    public MemberDatabase saveOnHost(Path target, Path local, CombinedData others) throws InterruptedException {
        DataDirectory data = member.data();
        boolean complete = data.part().isEmpty() && data.consistentIndex() >= data.lastIndex();
        Result result = complete ? new Result(member.database(), data.lastIndex()) : run(local, others);
        MemberDatabase database = member.reader()
                .database(result.database())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "%s on %s is damaged".formatted(result.database(), member.name()),
                        Hint.diagnose("run 'recover' to see how to repair the cluster")));
        requireAll(database.cluster().consistentIndex(), result.last());
        member.host()
                .run(KEEP.changes(result.database(), target, directory).within(TIMEOUT))
                .orThrow();
        return database;
    }

    /** A database on the host, and the index of the last entry that it must have. */
    record Result(Path database, long last) {}

    private Result run(Path local, CombinedData others) throws InterruptedException {
        Optional<UsablePart> part = member.data().part();
        return part.isPresent() ? new PartialSalvage(this, part.get(), others).run(local) : runUndamaged();
    }

    /** Like {@link #saveTo}, for files that etcd can start with. */
    public VerifiedSnapshot saveUndamagedTo(Path file) throws InterruptedException {
        return download(runUndamaged(), file);
    }

    private Result runUndamaged() throws InterruptedException {
        member.host()
                .run(COPY.changes(member.directory(), member.logDirectory(), directory)
                        .within(TIMEOUT))
                .orThrow();
        commit(member.host(), member.data(), copy().resolve("wal"));
        return applyLog(member.data().lastIndex());
    }

    /** What the log of {@code data} has added to another database, now that the result has the revision {@code after}. */
    public static Optional<String> regained(DataDirectory data, long after) {
        return data.part().flatMap(UsablePart::other).map(other -> {
            long before = other.database().revision();

            return after == before
                    ? "the log changed no keys after " + other.text()
                    : "the log regained revisions %d to %d, which %s lacks".formatted(before + 1, after, other.text());
        });
    }

    /** Records in the log of {@code data}, or in a copy of it at {@code log}, that all entries are committed and that the member votes. */
    public static void commit(Host host, DataDirectory data, Path log) throws InterruptedException {
        MemberLog found = data.log();
        LogEnd end = found.end();
        host.run(APPEND.changes(log.resolve(end.file().getFileName()), end.position())
                        .withInput(data.isLearner() ? found.commitOfAllAndPromotion() : found.commitOfAll()))
                .orThrow();
    }

    /** Runs {@code etcd} alone on the data in {@code directory} until it has applied its log. */
    public static void applyLog(Host host, Path etcd, Path directory) throws InterruptedException {
        applyLog(host, etcd, directory, "member");
    }

    /** @param needed see {@code apply-log.sh} */
    private static void applyLog(Host host, Path etcd, Path directory, String needed) throws InterruptedException {
        host.run(APPLY.changes(etcd, directory, TIMEOUT.toSeconds(), needed).within(TIMEOUT.plusMinutes(1)))
                .orThrow();
    }

    /** @param last the index of the last entry in the log of the copy */
    Result applyLog(long last) throws InterruptedException {
        applyLog(member.host(), tools.etcd(directory), directory, "database");
        return new Result(DataDirectories.databaseIn(copy()), last);
    }

    /** Saves the database, and deletes the copy. */
    private VerifiedSnapshot download(Result result, Path file) throws InterruptedException {
        VerifiedSnapshot snapshot = DownloadedSnapshot.save(
                member.host(), result.database(), file, saved -> requireAll(saved.lastIndex(), result.last()));
        member.host().files().delete(directory);
        return snapshot;
    }

    private Path copy() {
        return directory.resolve("data").resolve("member");
    }

    /** Before 3.5, the database records only the index of the last write, and a log can end with other entries. */
    private void requireAll(long applied, long wanted) {
        if (applied < wanted && tools.version().atLeast(new EtcdVersion(3, 5, 0))) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd applied the log only up to index %d of %d".formatted(applied, wanted),
                    Hint.repeat("run the command again; the data of %s was not changed".formatted(member.name())));
        }
    }
}
