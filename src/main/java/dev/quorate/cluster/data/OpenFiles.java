package dev.quorate.cluster.data;

import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ShellScript;
import dev.quorate.cluster.node.Node;
import dev.quorate.kernel.plan.StepState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Compares the directories that the cluster file has for a member with the database and the write-ahead log that its process has open.
 * If they differ, a repair would move other files than etcd uses.
 *
 * @param report the lines of the script {@code open-files}; none if the member is not running
 */
public record OpenFiles(Node node, List<String> report) {

    private static final ShellScript COMPARE =
            ShellScript.file("open-files", "list the files that etcd has open").withProcessFunctions();

    /** A younger process may not have opened its files yet, as when etcd exits at every start. */
    private static final Duration MAX_START_TIME = Duration.ofSeconds(30);

    private static final String OTHER_DATABASE = "other database ";
    private static final String OTHER_LOG = "other log ";

    public static OpenFiles of(Node node) throws InterruptedException {
        return of(node, node.status());
    }

    public static OpenFiles of(Node node, ServiceStatus status) throws InterruptedException {
        if (status.process().isEmpty()) {
            return new OpenFiles(node, List.of());
        }
        ShellCommand compare = COMPARE.reads(status.process().get().pid(), node.database(), node.logDirectory());
        return new OpenFiles(node, node.run(compare).orThrow().lines());
    }

    /** Whether the process was seen to use both the database and the log in the member's directories, and no others. */
    public boolean confirmLayout() {
        return report.containsAll(List.of("same database", "same log"))
                && difference().isEmpty();
    }

    /** Whether they cannot be listed. */
    public boolean areUnknown() {
        return report.contains("unreadable");
    }

    /** Whether the process has a deleted database or log open, or its files cannot be listed. */
    public boolean mayHaveDeletedData() {
        return report.contains("deleted") || areUnknown();
    }

    /** The path in {@code /proc} of a database that exists only until the process exits. */
    public Optional<String> deletedDatabase() {
        return report.contains("same database") ? Optional.empty() : other("deleted database ");
    }

    /** What the process uses instead of the member's directories. */
    public Optional<String> difference() {
        return other(OTHER_DATABASE)
                .map(file -> "etcd on %s has the database %s open, which is not in %s"
                        .formatted(node.name(), file, node.dataDirectory()))
                .or(() -> other(OTHER_LOG)
                        .map(file -> "etcd on %s has the write-ahead log %s open, which is not in %s"
                                .formatted(node.name(), file, node.logDirectory())));
    }

    /** The data directory of a database that the process uses instead of the member's. */
    public Optional<Path> otherDataDirectory() {
        return other(OTHER_DATABASE).map(file -> Path.of(file.replaceFirst("member/snap/db$", "")));
    }

    /** Whether the process was seen to use the database in the member's directory. */
    public boolean confirmDatabase() {
        return report.contains("same database");
    }

    private Optional<String> other(String prefix) {
        return report.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst();
    }

    /** The refusal of a step that is to move, replace or delete the member's data; empty if its place is known. */
    public Optional<StepState.Blocked> refusal() throws InterruptedException {
        if (!node.logDirectory().isAbsolute()) {
            return Optional.of(new StepState.Blocked(
                    "the wal-dir of %s is the relative path %s, and the working directory of its etcd is not known"
                            .formatted(node.name(), node.logDirectory()),
                    "write the absolute path as wal-dir in the cluster file, and run 'cluster up --update-file'"));
        }
        if (areUnknown()) {
            return Optional.of(new StepState.Blocked(
                    "Quorate has no permission to list the open files of etcd on %s, so it cannot check where the data is"
                            .formatted(node.name()),
                    "log in as root or as a user with sudo, or stop that member first"));
        }
        if (other("none ")
                        .filter(age -> Long.parseLong(age) >= MAX_START_TIME.toSeconds())
                        .isPresent()
                && node.runtime().lifeCycle().imageScript(node).isEmpty()) { // such a script always uses one directory
            return Optional.of(new StepState.Blocked(
                    "the process of %s has no database and no write-ahead log open, so Quorate cannot check where the data is"
                            .formatted(node.name()),
                    "check that its service runs etcd itself; if it does, stop that member first"));
        }
        Optional<String> difference = difference();
        if (difference.isEmpty() || node.runtime().data().hasOtherDataDirectory(node)) {
            return Optional.empty();
        }
        return Optional.of(
                new StepState.Blocked(
                        difference.get() + ", so Quorate would move the wrong files",
                        "if the cluster file is out of date, adopt the cluster again with --force; if the files or the settings were changed while etcd was running, stop that member first"));
    }
}
