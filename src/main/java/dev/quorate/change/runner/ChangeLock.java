package dev.quorate.change.runner;

import dev.quorate.adapter.remote.Host;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.ParallelWork;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.change.runner.HostLock.Answer;
import dev.quorate.change.runner.HostLock.Free;
import dev.quorate.change.runner.HostLock.Held;
import dev.quorate.change.runner.HostLock.Own;
import dev.quorate.change.runner.HostLock.Unknown;
import dev.quorate.kernel.plan.Step;
import dev.quorate.kernel.plan.StepGate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps consoles on different machines from changing a cluster at the same time. It is a lease on every host that can be
 * reached, so two consoles exclude each other if they reach one host in common. It needs no majority and nothing of etcd.
 */
final class ChangeLock implements StepGate, AutoCloseable {

    /** With the time that a last renewal may be under way, the lock of a dead console ends within 30 s. */
    static final Duration LEASE = Duration.ofSeconds(25);

    private static final String REACH = "restore the access to at least one host";
    private static final int RENEWALS_PER_LEASE = 5;
    private static final ParallelWork HOSTS = new ParallelWork(16);

    private final String cluster;
    private final Hint withoutHosts;
    private final List<Copy> copies = new CopyOnWriteArrayList<>();
    private final List<ExecutorService> renewals = new ArrayList<>();
    private final Set<String> unreachable = ConcurrentHashMap.newKeySet();
    private volatile long confirmations;

    /** The lock on one host, with the last answer of that host. */
    private static final class Copy {
        final HostLock lock;
        volatile Answer state;

        Copy(HostLock lock, Answer state) {
            this.lock = lock;
            this.state = state;
        }

        Answer renew() throws InterruptedException {
            Answer answer = lock.renew();
            state = answer;
            return answer;
        }

        boolean answers() {
            return !(state instanceof Unknown);
        }
    }

    /** Holds nothing until it is taken. */
    ChangeLock(String cluster) {
        this(cluster, Hint.NONE);
    }

    /** @param withoutHosts another way on if no host can be locked */
    ChangeLock(String cluster, Hint withoutHosts) {
        this.cluster = cluster;
        this.withoutHosts = withoutHosts;
    }

    /**
     * Only looks, so that nobody is asked to confirm a plan that cannot run.
     *
     * @throws OperatorException if another console holds the lock
     */
    void requireFree(List<HostLock> hosts) throws InterruptedException {
        refuseIfHeld(HOSTS.all(hosts, HostLock::probe));
    }

    /**
     * Takes the lock and renews it until it is closed. The first host that answers decides between two consoles that start
     * together, so all consoles must list the hosts in the same order.
     *
     * @throws OperatorException if another console holds the lock, or if none of the hosts can be locked. Only a recovery goes on
     *     then, because the hosts may be gone or their disks full
     */
    void take(List<HostLock> hosts, Consumer<String> notes) throws InterruptedException {
        List<Answer> answers = new ArrayList<>();
        while (copies.isEmpty() && answers.size() < hosts.size()) {
            answers.add(take(hosts.get(answers.size())));
            refuseIfHeld(answers);
        }
        answers.addAll(HOSTS.all(hosts.subList(answers.size(), hosts.size()), this::take));
        refuseIfHeld(answers);
        for (Copy copy : copies) { // a thread for each, so that a dead host does not delay the others
            Duration pause = copy.lock.lease().dividedBy(RENEWALS_PER_LEASE);
            renewals.add(Daemons.every(pause, "change lock", () -> renewQuietly(copy)));
        }
        if (copies.isEmpty() && !hosts.isEmpty()) {
            notes.accept(goOnOrRefuse(hosts, answers));
        }
        first(answers, Own.class, own -> !own.former().isEmpty())
                .map(own ->
                        "took over the lock from %s. If that console is still running, it will stop before its next step"
                                .formatted(own.former()))
                .ifPresent(notes);
    }

    private Answer take(HostLock host) throws InterruptedException {
        Answer answer = host.take();
        if (answer instanceof Own) {
            copies.add(new Copy(host, answer));
        } else if (answer instanceof Unknown(Failure failure) && failure.exitCode() == ExitCode.BAD_CONNECTION) {
            unreachable.add(host.host().name());
        }
        return answer;
    }

    /** Whether {@code host} did not answer when the lock was taken. */
    boolean isUnreachable(Host host) {
        return unreachable.contains(host.name());
    }

    /** Whether a host has said that another console has the lock now. */
    boolean isTakenOver() {
        return !copies(copy -> copy.state instanceof Held).isEmpty();
    }

    private String goOnOrRefuse(List<HostLock> hosts, List<Answer> answers) {
        String why = first(answers, Unknown.class, _ -> true)
                .map(unknown -> unknown.failure().what())
                .orElse("unexpected answer");
        if (hosts.getFirst().claim().kind() == LockKind.RECOVERY) {
            return "warning: no host can be locked, so this repair runs without the lock against other consoles: "
                    + why;
        }
        boolean silent = hosts.stream().allMatch(each -> isUnreachable(each.host()));
        throw notLocked(
                why,
                silent
                        ? REACH
                        : "make sure that %s can be written on the hosts"
                                .formatted(hosts.getFirst().file()));
    }

    /** For a cluster that has a lock on its hosts, none of which was worth trying. */
    OperatorException notLocked() {
        return notLocked("no host can be reached", REACH);
    }

    private OperatorException notLocked(String why, String remedy) {
        return new OperatorException(new Failure(
                "cannot lock %s against changes from other consoles on any host: %s".formatted(cluster, why),
                Hint.fix(remedy).plus(", then ", Hint.repeat("try again")).plus("; ", withoutHosts),
                ExitCode.ERROR,
                Refusal.LOCKED));
    }

    boolean isHeld() {
        return !copies.isEmpty();
    }

    private void refuseIfHeld(List<Answer> answers) {
        first(answers, Held.class, _ -> true).ifPresent(held -> {
            throw new OperatorException(new Failure(
                    "another console is changing %s: %s".formatted(cluster, held.holder()),
                    Hint.fix("wait until that change has finished")
                            .plus(", then ", Hint.repeat("try again"))
                            .plus("; ", "if that console has crashed, its lock expires within 30 s"),
                    ExitCode.ERROR,
                    Refusal.LOCKED));
        });
    }

    private static void renewQuietly(Copy copy) {
        try {
            copy.renew();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void before(Step step) throws InterruptedException {
        if (!step.changes()) {
            return;
        }
        long seen = confirmations;
        synchronized (this) { // steps that start together share one answer
            if (confirmations == seen) {
                confirm();
                confirmations = seen + 1;
            }
        }
    }

    /**
     * Asks the hosts, because no clock of this machine is sure to show how long it was suspended. A console that takes the lock
     * replaces it on all hosts. So one host that still has it shows that it was not lost, and those without it have rebooted.
     *
     * @throws OperatorException if this console no longer holds the lock
     */
    @Override
    public void confirm() throws InterruptedException {
        if (!isHeld()) {
            return;
        }
        List<Answer> answers = HOSTS.all(copies(Copy::answers), Copy::renew);
        if (answers.stream().noneMatch(Own.class::isInstance)) {
            answers = HOSTS.all(copies, Copy::renew);
        }
        stopIfHeld(answers);
        if (answers.stream().noneMatch(Own.class::isInstance)) {
            throw new OperatorException(loss(answers));
        }
        stopIfHeld(HOSTS.all(copies(copy -> copy.state instanceof Free), copy -> copy.lock.take()));
    }

    private void stopIfHeld(List<Answer> answers) {
        first(answers, Held.class, _ -> true).ifPresent(held -> {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the lock on %s was taken over by %s".formatted(cluster, held.holder()),
                    "wait until that change has finished, then check the cluster: status");
        });
    }

    private Failure loss(List<Answer> answers) {
        return first(answers, Unknown.class, _ -> answers.stream().noneMatch(Free.class::isInstance))
                .map(Unknown::failure)
                .orElseGet(() -> new Failure(
                        "the lock on %s was lost: another console took it over, or the hosts were rebooted"
                                .formatted(cluster),
                        "check the cluster: status",
                        ExitCode.ERROR));
    }

    private List<Copy> copies(Predicate<Copy> wanted) {
        return copies.stream().filter(wanted).toList();
    }

    private static <T extends Answer> Optional<T> first(List<Answer> answers, Class<T> type, Predicate<T> wanted) {
        return answers.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(wanted)
                .findFirst();
    }

    /** Releases the lock, also after Ctrl-C. On a host that does not answer, it ends by itself. */
    @Override
    public void close() {
        renewals.forEach(ExecutorService::shutdown);
        boolean interrupted = Thread.interrupted();
        try {
            HOSTS.all(copies(Copy::answers), copy -> copy.lock.release());
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
