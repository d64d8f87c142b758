package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.remote.CommandOutput;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.Host;
import dev.quorate.adapter.remote.HostFacts;
import dev.quorate.adapter.remote.HostFiles;
import dev.quorate.adapter.remote.OnDemandHost;
import dev.quorate.adapter.remote.Services;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.adapter.remote.ssh.ProgramHost;
import dev.quorate.base.concurrent.Daemons;
import dev.quorate.base.concurrent.Pending;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The host of a member of a StatefulSet. Its commands and files are in a {@link HelperPod}. Its {@link #services} need none. */
final class PodHost implements OnDemandHost {

    private static final Duration UPKEEP_INTERVAL = HelperPod.LEASE.dividedBy(4);

    private final PodAccess access;
    private final int members;
    private final PodServices services;
    private final SuccessorCheck successor;
    private final ProgramHost shell;
    private final ReentrantLock starting = new ReentrantLock();
    private final AtomicInteger users = new AtomicInteger();
    private final AtomicBoolean usedLately = new AtomicBoolean();
    private final AtomicReference<@Nullable Started> started = new AtomicReference<>();

    /** Repeated until the host is released, because a command asks a host many times and each attempt can take a minute. */
    private volatile @Nullable OperatorException failure;

    /** Replaced when the host is released, so that the next command decides again how to look. */
    private volatile InspectedPod inspected;

    private volatile Supplier<Optional<Boolean>> hasLeader = Optional::empty;

    private record Started(HelperPod pod, ExecutorService upkeep) {}

    /** @param members how many the cluster file has */
    PodHost(PodAccess access, int members) {
        this.successor = new SuccessorCheck(access, true);
        this.services = new PodServices(access, members, this, successor);
        this.members = members;
        this.access = access;
        this.shell = new ProgramHost(access.name(), this::exec);
        this.inspected = inspection();
    }

    private InspectedPod inspection() {
        return new InspectedPod(
                access, this, new PodServices(access, members, this, new SuccessorCheck(access, false)));
    }

    private ProcessBuilder exec(String line) {
        try {
            return helper(this::forChange).exec(line);
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    /** @param timeout for claims that Kubernetes is binding */
    void startForInspection(Duration timeout) throws InterruptedException {
        helper(() -> {
            StatefulSetDefinition definition = access.definition();
            new PodClaims(access, definition).requireBound(timeout);
            return start(
                    definition,
                    access.get(),
                    () -> CommandNotes.say("creating a temporary pod to read the volume of %s, which is not serving"
                            .formatted(name())));
        });
    }

    /** If the member has no pod that could bind its claims, the helper pod does it, on a node that suits the member. */
    private HelperPod forChange() throws InterruptedException {
        StatefulSetDefinition definition = access.definition();
        PodClaims claims = new PodClaims(access, definition);
        List<String> unbound = claims.unbound(HelperPod.START_TIMEOUT);
        Optional<MemberPod> member = access.get();
        if (!unbound.isEmpty()) {
            if (member.filter(pod -> !pod.isHeld()).isPresent()
                    || definition.owner().isPresent()) {
                throw claims.withoutVolume(unbound);
            }
            claims.createMissing(PodTemplate.read(access, definition));
        }
        return start(definition, member, () -> {});
    }

    private HelperPod helper(Pending.Work<HelperPod> start) throws InterruptedException {
        starting.lockInterruptibly();
        try {
            Started current = started.get();
            if (current != null) {
                return current.pod();
            }
            if (failure != null) {
                throw failure;
            }
            return start.run();
        } catch (OperatorException e) {
            failure = e;
            throw e;
        } finally {
            starting.unlock();
        }
    }

    /** The volume of a stopped member may be able to leave a node that has disappeared. That of a running one must not. */
    private HelperPod start(StatefulSetDefinition definition, Optional<MemberPod> member, Runnable announce)
            throws InterruptedException {
        TemporaryPods manifests = TemporaryPods.of(access, definition, member);
        if (member.flatMap(MemberPod::process).isPresent()) {
            manifests = manifests.withLevelOf(access.output(SelinuxLevel.READ_LABEL));
        }
        new HelperPod(access, manifests).requireAdmitted();
        announce.run();
        try {
            return start(manifests, Optional.empty());
        } catch (OperatorException e) {
            if (e.failure().refusal() != Refusal.NO_NODE
                    || manifests.node().isEmpty()
                    || member.filter(MemberPod::isStopped).isEmpty()
                    || access.get(access.joiningName()).isPresent()) {
                throw e;
            }
            return start(manifests.on(Optional.empty()), Optional.empty());
        }
    }

    /** Only a running container shows which user its image has, so a second pod may be needed. */
    private HelperPod start(TemporaryPods manifests, Optional<TemporaryPods.User> user) throws InterruptedException {
        HelperPod pod = new HelperPod(access, manifests);
        started.set(new Started(pod, Daemons.every(UPKEEP_INTERVAL, "helper pod", () -> maintain(pod))));
        Optional<TemporaryPods.User> needed = Optional.empty();
        boolean usable = false;
        try {
            needed = pod.start(user);
            usable = needed.isEmpty();
        } finally {
            if (!usable) {
                deletePod();
            }
        }
        if (!usable && user.isPresent()) {
            throw HelperPod.denied(
                    "a temporary pod for %s is not permitted to run the programs of etcd's image".formatted(name()),
                    "check that the security policy of the namespace allows shareProcessNamespace");
        }
        return usable ? pod : start(manifests, needed);
    }

    private void maintain(HelperPod pod) {
        if (starting.isLocked()) {
            return;
        }
        try {
            if ((users.get() == 0 && !usedLately.getAndSet(false)) || !pod.keepAlive()) {
                close();
            }
        } catch (OperatorException _) {
            // Kubernetes cannot be reached, which the next command reports
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A helper pod on another node would keep the volume from being attached to {@code node}. */
    void followTo(String node) {
        Started current = started.get();
        if (current != null
                && current.pod().node().filter(own -> !own.equals(node)).isPresent()) {
            close();
        }
    }

    @Override
    public void retain(Supplier<Optional<Boolean>> probe) {
        hasLeader = probe;
        users.incrementAndGet();
    }

    Optional<Boolean> hasLeader() {
        return hasLeader.get();
    }

    @Override
    public boolean hasServingMember() {
        try {
            return inspected.isServing();
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
    }

    @Override
    public Host forInspection() {
        return inspected;
    }

    @Override
    public Host beforeChange() {
        return InspectedPod.beforeChange(access, this, services);
    }

    @Override
    public void release() {
        usedLately.set(true);
        if (users.decrementAndGet() == 0) {
            failure = null;
            successor.forget();
            inspected.close();
            inspected = inspection();
        }
    }

    @Override
    public void close() {
        deletePod();
        shell.close();
    }

    /** Also after Ctrl-C. */
    private void deletePod() {
        Started current = started.getAndSet(null);
        if (current == null) {
            return;
        }
        current.upkeep().shutdown();
        boolean interrupted = Thread.interrupted();
        try {
            current.pod().delete();
        } catch (OperatorException _) {
            // it exits when its lease ends, and the next helper pod deletes it
        } catch (InterruptedException _) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String name() {
        return access.name();
    }

    @Override
    public CommandResult run(ShellCommand command) throws InterruptedException {
        return shell.host().run(command);
    }

    @Override
    public int stream(ShellCommand command, CommandOutput output) throws InterruptedException {
        return shell.host().stream(command, output);
    }

    @Override
    public HostFiles files() {
        return shell.host().files();
    }

    @Override
    public Services services() {
        return services;
    }

    @Override
    public HostFacts facts() throws InterruptedException {
        return shell.host().facts();
    }
}
