package dev.quorate.change.runner;

import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.files.Sha256;
import dev.quorate.base.job.Tolerated;
import dev.quorate.change.operation.OperationTools;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.shared.RecordedChange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/**
 * What a console writes into the {@link ChangeLock}.
 *
 * @param run identifies this run of an operation
 * @param console identifies the cluster's directory on this machine, but not a copy of it. The directory has a lock of its own, so an
 *     earlier claim of the same console has ended, and a console that was killed need not wait for its own lease
 * @param holder who is changing what since when, for other operators
 */
record LockOwner(String run, String console, LockKind kind, String holder) {

    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    /** @param change the command, as other operators are to see it */
    static LockOwner of(String change, LockKind kind, ClusterDirectory clusterDirectory, OperationTools tools)
            throws InterruptedException {
        String user = user(tools);
        String run = UUID.randomUUID().toString();
        String holder = "%s of %s, process %d, since %s"
                .formatted(
                        change,
                        user,
                        ProcessHandle.current().pid(),
                        tools.clock().instant().truncatedTo(ChronoUnit.SECONDS));
        String machine = user.substring(user.lastIndexOf('@') + 1);
        return new LockOwner(run, console(machine, clusterDirectory.directory(), run), kind, printable(holder));
    }

    /** How the shared record knows the copy of a cluster in {@code directory}. */
    static String recorded(OperationTools tools, ClusterDirectory directory) throws InterruptedException {
        return RecordedChange.consoleOf(user(tools), directory);
    }

    /** Who runs this console, as {@code user@machine}. */
    static String user(OperationTools tools) throws InterruptedException {
        return System.getProperty("user.name") + "@"
                + tools.here().run(ShellCommand.reads("uname", "-n")).text().strip();
    }

    /** Cloned machines and containers share names and paths, but not the boot and the inode too. */
    private static String console(String machine, Path directory, String otherwise) {
        try {
            Object inode =
                    Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
            String boot = Files.exists(BOOT) ? Files.readString(BOOT) : "";
            String identity =
                    String.join("\0", machine, boot, directory.toRealPath().toString(), String.valueOf(inode));
            return Sha256.of(identity.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            Tolerated.failure("identify " + directory, e);
            return otherwise;
        }
    }

    /** {@code text} as one line that cannot control a terminal. */
    static String printable(String text) {
        return text.replaceAll("\\p{C}", "?");
    }
}
