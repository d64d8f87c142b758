package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.remote.FileAccess;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.RestoreRequest;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.PrivateFiles;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.DataDirectories;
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
import java.util.List;
import java.util.Optional;

/**
 * Turns what is usable of a damaged data directory into a snapshot. The directory is only read. A new member on the same host
 * begins with its database, another one or none, and etcd applies the undamaged entries that follow.
 *
 * @param members all, one of which may have that other database
 */
record PartialSalvage(Node node, UsablePart part, HostRestoreTools tools, List<Node> members) {

    private static final String PEER = "http://127.0.0.1:2380";
    private static final ShellScript APPEND =
            new ShellScript("complete the log", "truncate -s \"$2\" -- \"$1\" && cat -- \"$3\" >>\"$1\"");

    /** @throws OperatorException if etcd does not apply all entries */
    VerifiedSnapshot saveTo(Path file) throws InterruptedException {
        Host host = node.host();
        if (!part.usesLog()) {
            return DownloadedSnapshot.save(host, database(node.data()), file, _ -> {});
        }
        Path directory = DataSalvage.workDirectory(node);
        host.run(DataSalvage.COPY.changes("", "", directory)).orThrow();
        begin(directory, file.resolveSibling(file.getFileName() + ".base"));
        long last = append(directory, file.resolveSibling(file.getFileName() + ".entries"));
        DataSalvage.applyLog(node, directory, tools);
        VerifiedSnapshot snapshot = DownloadedSnapshot.save(
                host,
                database(directory.resolve("data").resolve("member")),
                file,
                saved -> DataSalvage.requireAll(node, saved, last));
        host.files().delete(directory);
        return snapshot;
    }

    private static Path database(Path member) {
        return member.resolve("snap").resolve("db");
    }

    /** Makes the data directory of the new member. Another member's database gets there by way of the file {@code local}. */
    private void begin(Path directory, Path local) throws InterruptedException {
        if (!part.usesDatabase()) {
            DataSalvage.applyLog(node, directory, tools);
            return;
        }
        Path database = part.other().isPresent()
                ? fetch(part.other().get(), local, directory.resolve("other.db"))
                : database(node.data());
        tools.on(node, directory)
                .restore(
                        node.host(),
                        new RestoreRequest(
                                database,
                                new RestoreRequest.Directories(directory.resolve("data"), Optional.empty()),
                                new RestoreRequest.Member("survivor", PEER, "survivor=" + PEER, "survivor"),
                                true,
                                new RestoreRequest.Tuning(0, 0)));
    }

    private Path fetch(OtherDatabase other, Path local, Path target) throws InterruptedException {
        if (other.snapshot().isPresent()) {
            node.host().files().upload(other.snapshot().get(), target, FileAccess.PRIVATE);
            return target;
        }
        Node owner = members.stream()
                .filter(member -> member.name().equals(other.name()))
                .findFirst()
                .orElseThrow();
        DownloadedSnapshot.save(owner.host(), database(owner.data()), local, this::requireUnchanged);
        node.host().files().upload(local, target, FileAccess.PRIVATE);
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
                            .formatted(node.name()),
                    "run the command again; no data was changed");
        }
    }

    /** Adds the entries to its log by way of the file {@code local}, and returns the index of the last. */
    private long append(Path directory, Path local) throws InterruptedException {
        Host host = node.host();
        MemberLog onto = DataDirectories.on(host)
                .read(directory.resolve("data"))
                .orElseThrow()
                .log();
        Path uploaded = directory.resolve("entries");
        try {
            long last = write(onto, local);
            host.files().uploadTemporary(local, uploaded); // each record has a checksum
            host.run(APPEND.changes(onto.end().file(), onto.end().position(), uploaded)
                            .within(DataSalvage.LIMIT))
                    .orThrow();
            Files.delete(local);
            return last;
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(local, e);
        }
    }

    private long write(MemberLog onto, Path local) throws IOException, InterruptedException {
        PrivateFiles.createFolder(local.toAbsolutePath().resolveSibling(""));
        Files.deleteIfExists(local);
        try (OutputStream out = new BufferedOutputStream(Channels.newOutputStream(PrivateFiles.open(local)))) {
            return DataDirectories.on(node.host()).transfer(node.logDirectory(), part, onto, out);
        }
    }
}
