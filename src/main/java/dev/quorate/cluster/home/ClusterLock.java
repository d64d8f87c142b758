package dev.quorate.cluster.home;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.files.LockFile;
import dev.quorate.base.job.Tolerated;
import java.io.IOException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;

/** Prevents two consoles from changing a cluster at the same time. */
public final class ClusterLock {

    private static final Pattern PROCESS = Pattern.compile(", process (\\d{1,18}), ");

    /** Work that runs while the lock is held. */
    @FunctionalInterface
    public interface Work<T> {
        T run() throws Exception;
    }

    /**
     * Who holds the lock.
     *
     * @param text the command with its user, its process and its start, for messages
     */
    public record Holder(String command, String text) {}

    private ClusterLock() {}

    /**
     * Runs {@code work} while holding the lock.
     *
     * @param command the running command, which other consoles are shown: {@code cluster up}
     * @throws OperatorException if another console holds the lock; the message says which
     */
    public static <T> T during(ClusterDirectory clusterDirectory, String command, Clock clock, Work<T> work)
            throws Exception {
        try (LockFile lock = take(clusterDirectory)) {
            lock.sign("%s of %s, process %d, since %s"
                    .formatted(
                            command,
                            System.getProperty("user.name"),
                            ProcessHandle.current().pid(),
                            clock.instant().truncatedTo(ChronoUnit.SECONDS)));
            return work.run();
        }
    }

    private static LockFile take(ClusterDirectory clusterDirectory) {
        try {
            Optional<LockFile> lock = LockFile.tryTake(clusterDirectory.lock());
            if (lock.isEmpty()) {
                throw taken(clusterDirectory, LockFile.holder(clusterDirectory.lock()));
            }
            return lock.get();
        } catch (IOException e) {
            String what = "cannot lock %s: %s".formatted(clusterDirectory.lock(), e.getMessage());
            throw OperatorException.of(
                    ExitCode.IO, what, "choose a writable state directory: QUORATE_HOME=DIRECTORY", e);
        }
    }

    private static OperatorException taken(ClusterDirectory clusterDirectory, String holder) {
        return new OperatorException(new Failure(
                "%s is changing %s: %s"
                        .formatted(
                                isOwn(holder) ? "a job in this console" : "another console",
                                clusterDirectory.directory().getFileName(),
                                holder.isEmpty() ? "the change has just started" : holder),
                isOwn(holder)
                        ? Hint.fix(
                                "wait until the job has finished; use 'jobs' to see its progress, or 'stop' to cancel it")
                        : Hint.fix("wait until that change has finished, or stop that process")
                                .plus(", then ", Hint.repeat("try again")),
                ExitCode.ERROR,
                Refusal.LOCKED));
    }

    /** The command with which another console is changing the cluster, with its user and its start; empty if there is none. */
    public static Optional<String> otherHolder(ClusterDirectory clusterDirectory) {
        return holder(clusterDirectory).map(Holder::text).filter(holder -> !isOwn(holder));
    }

    /** Like {@link #otherHolder}, but a job of this console counts too. */
    public static Optional<Holder> holder(ClusterDirectory clusterDirectory) {
        try {
            return Optional.of(LockFile.holder(clusterDirectory.lock()))
                    .filter(holder -> process(holder).isPresent())
                    .map(holder -> new Holder(holder.split(" of ", 2)[0], holder));
        } catch (IOException e) {
            Tolerated.unreadable(clusterDirectory.lock(), e);
            return Optional.empty();
        }
    }

    private static boolean isOwn(String holder) {
        return process(holder).filter(ProcessHandle.current()::equals).isPresent();
    }

    /** Empty if it has ended: a console that was killed leaves its text in the file. */
    private static Optional<ProcessHandle> process(String holder) {
        return PROCESS.matcher(holder)
                .results()
                .findFirst()
                .flatMap(found -> ProcessHandle.of(Long.parseLong(found.group(1))));
    }
}
