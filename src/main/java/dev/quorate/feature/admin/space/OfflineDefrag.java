package dev.quorate.feature.admin.space;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.backup.snapshot.RestoreTool;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.binary.EtcdBinaries;
import dev.quorate.format.datadir.DataDirectories;
import dev.quorate.format.snapshot.SnapshotFaults;
import dev.quorate.format.snapshot.SnapshotFile;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.output.ByteSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;

/** {@code defrag --data-dir}: defragments the database of a stopped member on this machine, with etcd's own tool. */
record OfflineDefrag(Host here, EtcdBinaries binaries) {

    /** The exit status of {@code flock -n} for a file that is locked. */
    private static final int LOCKED = 1;

    void run(Invocation invocation, Path directory) throws InterruptedException {
        Path database = DataDirectories.databaseIn(directory.resolve("member"));
        if (!Files.isRegularFile(database)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot defragment " + directory + ": " + database + " does not exist or cannot be read",
                    "specify the data directory of a stopped member on this machine, and run the command as its owner");
        }
        requireUnused(directory, database);
        RestoreTool tool = RestoreTool.onThisMachine(
                here, binaries, new SnapshotFile(database).inspect().clusterVersion(), false);
        if (invocation.dryRun()) {
            invocation.note("would defragment directory " + directory + " with " + tool.name());
            return;
        }
        try {
            PosixFileAttributes before = Files.readAttributes(database, PosixFileAttributes.class);
            try {
                tool.defragment(here, directory.toAbsolutePath());
            } finally {
                keepAccess(database, before);
            }
            invocation.note("finished defragmenting directory %s with %s: %s before, %s now"
                    .formatted(
                            directory, tool.name(), ByteSize.text(before.size()), ByteSize.text(Files.size(database))));
        } catch (IOException e) {
            throw SnapshotFaults.unwritable(database, e);
        }
    }

    /** Without the program {@code flock}, the tool still waits for etcd's lock, and changes nothing meanwhile. */
    private void requireUnused(Path directory, Path database) throws InterruptedException {
        var probe = ShellCommand.reads("env", "flock", "-n", "-s", database.toAbsolutePath(), "true");
        if (here.run(probe.unremembered()).status() == LOCKED) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "cannot defragment " + directory + ": a running etcd or another program is using it",
                    "stop that member first, or run 'defrag' to defragment it while it runs");
        }
    }

    /** The tool writes a new file, and may fail or be stopped after that. If the file belongs to root, etcd can no longer start. */
    private static void keepAccess(Path database, PosixFileAttributes before) throws IOException {
        if (Files.readAttributes(database, PosixFileAttributes.class).fileKey().equals(before.fileKey())) {
            return;
        }
        var now = Files.getFileAttributeView(database, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (!now.getOwner().equals(before.owner())) {
            now.setOwner(before.owner());
            now.setGroup(before.group());
        }
        now.setPermissions(before.permissions());
    }
}
