package dev.quorate.feature.admin.hosts;

import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.ssh.SshSettings;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The result of the work on one host.
 *
 * @param value empty if it failed
 * @param failure empty if it succeeded
 */
record CommandAnswer<T>(String host, Optional<T> value, Optional<Failure> failure) {

    /** Work on a host. */
    @FunctionalInterface
    interface Work<T> {
        T on(SshSettings host) throws InterruptedException;
    }

    /** Does the same work on every host, {@code width} hosts at a time. A failure on one host does not stop the others. */
    static <T> List<CommandAnswer<T>> ofAll(List<SshSettings> hosts, int width, Work<T> work)
            throws InterruptedException {

        return new ParallelWork(width).all(hosts, host -> of(host.name(), host, work::on));
    }

    /** Like {@link #ofAll}, for hosts that need not be reached by SSH. */
    static <T> List<CommandAnswer<T>> ofHosts(List<Host> hosts, int width, ParallelWork.Work<Host, T> work)
            throws InterruptedException {
        return new ParallelWork(width).all(hosts, host -> of(host.name(), host, work));
    }

    private static <H, T> CommandAnswer<T> of(String name, H host, ParallelWork.Work<H, T> work)
            throws InterruptedException {
        try {
            return new CommandAnswer<>(name, Optional.of(work.on(host)), Optional.empty());
        } catch (OperatorException e) {
            return new CommandAnswer<>(name, Optional.empty(), Optional.of(e.failure()));
        }
    }

    static <T> List<T> values(List<CommandAnswer<T>> answers) {
        return answers.stream().flatMap(answer -> answer.value().stream()).toList();
    }

    /**
     * Returns if no host failed. If several hosts failed, prints each reason first.
     *
     * @throws OperatorException naming the hosts that failed, or with the reason itself if only one failed
     */
    static <T> void requireAll(List<CommandAnswer<T>> answers, Consumer<String> note) {
        List<CommandAnswer<T>> failed =
                answers.stream().filter(answer -> answer.failure().isPresent()).toList();
        if (failed.isEmpty()) {
            return;
        }
        if (failed.size() == 1) {
            throw new OperatorException(failed.getFirst().failure().orElseThrow());
        }
        failed.forEach(answer -> answer.failure().ifPresent(failure -> tell(answer.host(), failure, note)));
        throw OperatorException.of(
                failed.getFirst().failure().orElseThrow().exitCode(),
                "%d of %d hosts failed: %s"
                        .formatted(
                                failed.size(),
                                answers.size(),
                                failed.stream().map(CommandAnswer::host).collect(Collectors.joining(", "))));
    }

    private static void tell(String host, Failure failure, Consumer<String> note) {
        note.accept(host + ": " + failure.what());
        if (failure.hint() != null) {
            note.accept("  " + failure.hint());
        }
    }
}
