package dev.quorate.feature.rescue.recover.plan;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.backup.snapshot.DownloadedSnapshot;
import dev.quorate.backup.snapshot.VerifiedSnapshot;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.MemberStorage;
import dev.quorate.cluster.node.Node;
import dev.quorate.format.datadir.LogEnd;
import dev.quorate.format.datadir.MemberLog;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Turns the data directory of a stopped member into a snapshot that has everything in its write-ahead log. All work is done
 * on a copy on the same host.
 *
 * <p>A member does not know of its last entries whether they are committed, and {@code --force-new-cluster} drops those,
 * although clients may have been told that they were written. So the copy's log gets a record that all of it is committed.
 */
record DataSalvage(Survivor survivor, HostRestoreTools tools) {

    static final Duration LIMIT = Duration.ofMinutes(30);
    static final ShellScript COPY = ShellScript.file("copy-data", "copy the data directory");
    private static final ShellScript APPEND =
            new ShellScript("complete the log", "truncate -s \"$2\" -- \"$1\" && cat >>\"$1\"");
    private static final ShellScript APPLY = ShellScript.file("apply-log", "apply the log to the copied data");

    /** @throws OperatorException if etcd does not start with the copy, or does not apply its whole log */
    VerifiedSnapshot saveTo(Path file) throws InterruptedException {
        Node node = survivor.node();
        Host host = node.host();
        Path directory = workDirectory(node);
        Path copy = directory.resolve("data").resolve("member");
        host.run(COPY.changes(node.data(), node.logDirectory(), directory).within(LIMIT))
                .orThrow();
        commit(host, copy.resolve("wal"));
        applyLog(node, directory, tools);
        VerifiedSnapshot snapshot = DownloadedSnapshot.save(
                host,
                copy.resolve("snap").resolve("db"),
                file,
                saved -> requireAll(node, saved, survivor.data().lastIndex()));
        host.files().delete(directory);
        return snapshot;
    }

    static Path workDirectory(Node node) throws InterruptedException {
        return MemberStorage.workDirectory(node);
    }

    /** Runs etcd alone on the data in {@code directory} until it has applied its log. */
    static void applyLog(Node node, Path directory, HostRestoreTools tools) throws InterruptedException {
        Path etcd = tools.etcd(node, directory);
        node.host()
                .run(APPLY.changes(etcd, directory, LIMIT.toSeconds()).within(LIMIT.plusMinutes(1)))
                .orThrow();
    }

    /** Records in the survivor's log, or in a copy of it at {@code log}, that all its entries are committed and that it votes. */
    void commit(Host host, Path log) throws InterruptedException {
        MemberLog found = survivor.data().log();
        LogEnd end = found.end();
        host.run(APPEND.changes(log.resolve(end.file().getFileName()), end.position())
                        .withInput(survivor.data().isLearner() ? found.commitOfAllAndPromotion() : found.commitOfAll()))
                .orThrow();
    }

    /** Before 3.5, the database records only the index of the last write, and a log can end with other entries. */
    static void requireAll(Node node, VerifiedSnapshot snapshot, long wanted) {
        if (snapshot.lastIndex() < wanted && node.program().version().atLeast(new EtcdVersion(3, 5, 0))) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "etcd applied the log only up to index %d of %d".formatted(snapshot.lastIndex(), wanted),
                    "run the command again; the data of %s was not changed".formatted(node.name()));
        }
    }
}
