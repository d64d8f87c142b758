package dev.quorate.change.journal;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.Tolerated;
import dev.quorate.cluster.home.ClusterDirectory;
import dev.quorate.cluster.node.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The copies of a {@link ChangeRecord} on the hosts of a cluster, where every console finds them. They are below {@code /run}, so
 * that they need no disk space and do not outlive a reboot. Hosts that cannot be reached are skipped.
 *
 * @param here the operator's machine
 */
public record ChangeRecords(List<Node> members, Host here, ClusterDirectory clusterDirectory) {

    public ChangeRecords {
        members = List.copyOf(members);
    }

    /** The directory on a member's host with the records of changes in progress. */
    public static Path directory(Node member) {
        return member.runtime().site().recordRoot(member.host()).resolve("run").resolve("quorate-" + member.service());
    }

    /** The file on a member's host that says which processes a restart is to replace. */
    public static Path restart(Node member) {
        return directory(member).resolve("restart");
    }

    private static Path file(Node member) {
        return directory(member).resolve("change");
    }

    /** Names this console in records. */
    public String console() throws InterruptedException {
        return "%s@%s:%s"
                .formatted(
                        System.getProperty("user.name"),
                        here.run(ShellCommand.reads("uname", "-n")).text().strip(),
                        clusterDirectory.directory());
    }

    public List<ChangeRecord> read() throws InterruptedException {
        return onAll(member -> member.files().present(file(member)).flatMap(file -> ChangeRecord.parse(file.text())))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** The change that is running or paused. If the copies differ, a request to stop counts. */
    public Optional<ChangeRecord> open() throws InterruptedException {
        List<ChangeRecord> copies = read();
        return copies.stream()
                .filter(copy -> copies.stream()
                        .noneMatch(
                                other -> other.run().equals(copy.run()) && other.state() == ChangeRecord.State.ABORTED))
                .max(Comparator.comparing(ChangeRecord::state));
    }

    /** Pauses or aborts {@code change}. An aborted restart forgets which members it has restarted. */
    public void set(ChangeRecord change, ChangeRecord.State state) throws InterruptedException {
        write(new ChangeRecord(change.order(), state, change.run(), console()));
        if (state == ChangeRecord.State.ABORTED) {
            delete(ChangeRecords::restart);
        }
    }

    /** Returns the copies that were written. */
    public ChangeRecords write(ChangeRecord change) throws InterruptedException {
        List<Node> written = onAll(member -> {
            member.files().writePrivate(file(member), change.text().getBytes(StandardCharsets.UTF_8));
            return member;
        });
        return new ChangeRecords(written, here, clusterDirectory);
    }

    public void delete() throws InterruptedException {
        delete(ChangeRecords::file);
    }

    private void delete(Function<Node, Path> file) throws InterruptedException {
        onAll(member -> {
            member.files().delete(file.apply(member));
            return member;
        });
    }

    /** @throws OperatorException if no host can be reached, or if the work fails for another reason */
    private <T> List<T> onAll(ParallelWork.Work<Node, T> work) throws InterruptedException {
        AtomicInteger left = new AtomicInteger(members.size());
        List<Optional<T>> results = ParallelWork.onHosts(members, member -> {
            try {
                return Optional.of(work.on(member));
            } catch (OperatorException e) {
                if (e.failure().exitCode() != ExitCode.BAD_CONNECTION || left.decrementAndGet() == 0) {
                    throw e;
                }
                Tolerated.failure("reach the record of the rolling change on " + member.name(), e);
                return Optional.<T>empty();
            }
        });
        return results.stream().flatMap(Optional::stream).toList();
    }
}
