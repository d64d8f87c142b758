package dev.quorate.backup.salvage;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.OpenedSnapshot;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.format.datadir.MemberLog;
import dev.quorate.format.datadir.OtherDatabase;
import dev.quorate.format.datadir.UsablePart;
import dev.quorate.format.snapshot.SnapshotFaults;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Turns what is usable of a damaged data directory into a database. The directory is only read. A new member on the same host
 * begins with its database, another one or none, and etcd applies the undamaged entries that follow.
 */
record PartialSalvage(LogReplay replay, UsablePart part, CombinedData others) {

    private static final String PEER = "http://127.0.0.1:2380";

    private static final ShellScript APPEND =
            new ShellScript("complete the log", "truncate -s \"$2\" -- \"$1\" && cat -- \"$3\" >>\"$1\"");

    /** @param file on this machine; temporary files are written next to it */
    LogReplay.Result run(Path file) throws InterruptedException {
        if (!part.usesLog() && part.rebuilt().isEmpty()) {
            return new LogReplay.Result(replay.member().database(), 0);
        }
        host().run(LogReplay.COPY.changes("", "", replay.directory())).orThrow();
        if (!part.usesLog()) {
            return new LogReplay.Result(ownDatabase(), 0);
        }
        begin(file.resolveSibling(file.getFileName() + ".base"));
        return replay.applyLog(append(file.resolveSibling(file.getFileName() + ".entries")));
    }

    private Host host() {
        return replay.member().host();
    }

    /** Makes the data directory of the new member. Another member's database gets there by way of the file {@code local}. */
    private void begin(Path local) throws InterruptedException {
        Path directory = replay.directory();
        if (!part.usesDatabase()) {
            replay.applyLog(0);
            return;
        }
        Path database = part.other().isPresent() && part.rebuilt().isEmpty()
                ? fetch(part.other().get(), local, directory.resolve("other.db"))
                : ownDatabase();
        replay.tools()
                .restoreTool(directory)
                .restore(
                        host(),
                        new RestoreRequest(
                                database,
                                new RestoreRequest.Directories(directory.resolve("data"), Optional.empty()),
                                new RestoreRequest.Member("survivor", PEER, "survivor=" + PEER, "survivor"),
                                true,
                                new RestoreRequest.Tuning(0, 0)));
    }

    private Path ownDatabase() throws InterruptedException {
        return part.rebuilt().isEmpty()
                ? replay.member().database()
                : replay.tools().provide(part.rebuilt().get(), replay.directory());
    }

    private Path fetch(OtherDatabase other, Path local, Path target) throws InterruptedException {
        if (other.snapshot().isPresent()) {
            try (OpenedSnapshot snapshot =
                    others.snapshots().open(other.snapshot().get())) {
                requireUnchanged(VerifiedSnapshot.ofSnapshotOrDatabase(snapshot.file()));
                host().files().upload(snapshot.file().path(), target, FileAccess.PRIVATE);
                return target;
            }
        }
        SalvageSource owner = others.member(other.name());
        DownloadedSnapshot.save(owner.host(), owner.database(), local, this::requireUnchanged);
        host().files().upload(local, target, FileAccess.PRIVATE);
        try {
            Files.delete(local);
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(local, e);
        }
        return target;
    }

    /** Entries must not be applied twice. */
    private void requireUnchanged(VerifiedSnapshot copy) {
        if (copy.lastIndex() != part.applied()) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the database that the log of %s is based on changed while it was being read"
                            .formatted(replay.member().name()),
                    Hint.repeat("run the command again; no data was changed"));
        }
    }

    /** Adds the entries to its log by way of the file {@code local}, and returns the index of the last. */
    private long append(Path local) throws InterruptedException {
        MemberLog onto = replay.member()
                .reader()
                .read(replay.directory().resolve("data"))
                .orElseThrow()
                .log();
        Path uploaded = replay.directory().resolve("entries");
        try {
            long last = write(onto, local);
            host().files().uploadTemporary(local, uploaded); // each record has a checksum
            host().run(APPEND.changes(onto.end().file(), onto.end().position(), uploaded)
                            .within(LogReplay.TIMEOUT))
                    .orThrow();
            Files.delete(local);
            return last;
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(local, e);
        }
    }

    private long write(MemberLog onto, Path local) throws IOException, InterruptedException {
        PrivateFiles.createDirectory(local.toAbsolutePath().resolveSibling(""));
        Files.deleteIfExists(local);
        try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(PrivateFiles.open(local)))) {
            return replay.member().reader().transfer(replay.member().logDirectory(), part, onto, out);
        }
    }
}
