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
import java.util.List;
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
     * @param subjects the keys of the unfinished operations on which it works
     */
    public record Holder(String text, List<String> subjects) {}

    private ClusterLock() {}

    /**
     * Runs {@code work} while holding the lock.
     *
     * @param command the running command, which other consoles are shown: {@code cluster up}
     * @throws OperatorException if another console holds the lock; the message says which
     */
    public static <T> T during(ClusterDirectory clusterDirectory, String command, Clock clock, Work<T> work)
            throws Exception {
        return during(clusterDirectory, command, List.of(), clock, _ -> work.run());
    }

    /** Work that must know whether another process has held the lock since this one last did. */
    @FunctionalInterface
    public interface Change<T, E extends Exception> {
        T run(boolean afterAnother) throws E;
    }

    /** @param subjects see {@link Holder} */
    public static <T, E extends Exception> T during(
            ClusterDirectory clusterDirectory, String command, List<String> subjects, Clock clock, Change<T, E> work)
            throws E, IOException {
        try (LockFile lock = take(clusterDirectory)) {
            boolean afterAnother = lock.followsAnotherProcess();
            lock.sign("%s of %s, process %d, since %s\n%s"
                    .formatted(
                            command,
                            System.getProperty("user.name"),
                            ProcessHandle.current().pid(),
                            clock.instant().truncatedTo(ChronoUnit.SECONDS),
                            String.join(" ", subjects)));
            return work.run(afterAnother);
        }
    }

    private static LockFile take(ClusterDirectory clusterDirectory) {
        try {
            Optional<LockFile> lock = LockFile.tryTake(clusterDirectory.lock());
            if (lock.isEmpty()) {
                throw taken(
                        clusterDirectory,
                        parse(LockFile.holder(clusterDirectory.lock())).text());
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
                    .map(ClusterLock::parse);
        } catch (IOException e) {
            Tolerated.unreadable(clusterDirectory.lock(), e);
            return Optional.empty();
        }
    }

    private static Holder parse(String signature) {
        String[] lines = signature.split("\n", 2);
        return new Holder(lines[0], lines.length > 1 ? List.of(lines[1].split(" ")) : List.of());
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
