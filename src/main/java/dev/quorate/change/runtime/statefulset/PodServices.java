package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.adapter.remote.PodLogLine;
import dev.quorate.adapter.remote.ServiceStatus;
import dev.quorate.adapter.remote.Services;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.time.RecentCheck;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stops and starts the pod of one member. The pod in which the member joins uses the same data, so it counts as a part of the service. */
final class PodServices implements Services {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** In seconds. A leader needs up to 7 to find a successor, and a start-up script that hangs ignores the signal. */
    private static final int GRACE_PERIOD = 10;

    /** Steps ask several times a second while they wait. A member that seems to run for a moment too long harms nothing. */
    private static final Duration MAX_RUNNING_AGE = Duration.ofSeconds(2);

    private final PodAccess access;
    private final int members;
    private final PodHost host;
    private final SuccessorCheck successor;
    private volatile @Nullable Seen running;

    /** @param at by {@link Sleeper#nanoTime} */
    private record Seen(ServiceStatus status, long at) {}

    /** @param members how many the cluster file has */
    PodServices(PodAccess access, int members, PodHost host, SuccessorCheck successor) {
        this.successor = successor;
        this.access = access;
        this.members = members;
        this.host = host;
    }

    @Override
    public ServiceStatus status(String service) throws InterruptedException {
        Seen last = running;
        if (last != null && access.pause().nanoTime() - last.at() < MAX_RUNNING_AGE.toNanos()) {
            return last.status();
        }
        ServiceStatus status = read();
        running = status.alive() ? new Seen(status, access.pause().nanoTime()) : null;
        return status;
    }

    private ServiceStatus read() throws InterruptedException {
        Map<String, MemberPod> pods = access.get(List.of(access.name(), access.joiningName()));
        MemberPod pod = pods.get(access.name());
        boolean joining = pods.containsKey(access.joiningName());
        if (pod == null || pod.isStopped()) {
            boolean created = pod == null && isAboutToBeCreated();
            return new ServiceStatus(ServiceStatus.State.STOPPED, Optional.empty(), joining || created);
        }
        return pod.process()
                .map(ServiceStatus::running)
                .orElseGet(() -> new ServiceStatus(ServiceStatus.State.DEAD, Optional.empty(), true));
    }

    private boolean isAboutToBeCreated() throws InterruptedException {
        return access.definition().pods().contains(access.name());
    }

    /** Creates the missing pod if the StatefulSet is waiting for an earlier one, which may need this member for a quorum. */
    private void createOutOfOrder(Function<PodTemplate, JsonNode> manifest) throws InterruptedException {
        StatefulSetDefinition definition = access.definition();
        if (new PodConditions(access, definition, members).waitsForEarlierPod()) {
            PodTemplate template = PodTemplate.read(access, definition);
            new PodClaims(access, definition).createMissing(template);
            String what = "the pod " + access.name();
            byte[] pod = PodTemplate.bytes(manifest.apply(template));
            Set<KubectlProblem> passing = Set.of(KubectlProblem.ALREADY_EXISTS, KubectlProblem.QUOTA);
            if (!access.await(
                    TIMEOUT,
                    () -> access.tryCreate(what, pod, passing) || access.get().isPresent())) {
                access.create(what, pod); // for the reason
            }
        }
    }

    @Override
    public Optional<Failure> refusalOfStop(String service) throws InterruptedException {
        return successor.refusal();
    }

    @Override
    public void stop(String service) throws InterruptedException {
        stop(GRACE_PERIOD);
    }

    /** The member stays stopped. Kubernetes gives every container at least a second. */
    @Override
    public void kill(String service) throws InterruptedException {
        stop(1);
    }

    private void stop(int gracePeriod) throws InterruptedException {
        if (read().inactive()) {
            return;
        }
        new JoiningPod(access).delete();
        RemovalHook hook = prepareDeletion();
        if (!access.await(TIMEOUT, () -> holdAndDelete(gracePeriod))) {
            throw access.failure(access.name(), "did not stop within %d s".formatted(TIMEOUT.toSeconds()));
        }
        running = null;
        hook.enable();
    }

    /** A pod that is already being deleted takes no finalizer, so its successor is awaited. */
    private boolean holdAndDelete(int gracePeriod) throws InterruptedException {
        Optional<MemberPod> found = access.get();
        if (found.isEmpty()) {
            createOutOfOrder(PodTemplate::placeholder);
        } else if (!found.get().isDeleted()) {
            RecentCheck.beforeSending();
            patch(found.get(), "finalizers");
            access.delete(access.name(), "--grace-period=" + gracePeriod);
        }
        RecentCheck.sent();
        return found.isEmpty() ? !isAboutToBeCreated() : found.get().isStopped();
    }

    /** The UID makes the patch fail on a successor of {@code pod}. */
    private void patch(MemberPod pod, String directive) throws InterruptedException {
        String patch =
                "{\"metadata\":{\"uid\":\"%s\",\"%s\":[\"%s\"]}}".formatted(pod.uid(), directive, MemberPod.HOLD);
        access.kubectl()
                .require(
                        "change the finalizers of the pod " + pod.name(),
                        "patch",
                        "pod",
                        pod.name(),
                        "--patch=" + patch);
    }

    private void release(MemberPod pod) throws InterruptedException {
        if (pod.isHeld()) {
            patch(pod, "$deleteFromPrimitiveList/finalizers");
        }
    }

    private RemovalHook prepareDeletion() throws InterruptedException {
        StatefulSetDefinition definition = access.definition();
        new PodConditions(access, definition, members).requireDeletable();
        Optional<Failure> refusal = successor.refusal();
        if (refusal.isPresent()) {
            throw new OperatorException(refusal.get());
        }
        RemovalHook hook = new RemovalHook(definition, host);
        hook.disable();
        return hook;
    }

    @Override
    public void start(String service) throws InterruptedException {
        new JoiningPod(access).delete();
        Optional<MemberPod> found = access.get();
        if (found.isEmpty()) {
            scaleUp();
            awaitSuccessor("");
        } else if (found.get().isDeleted()) {
            new PodConditions(access, access.definition(), members).requireWanted();
            awaitStopped();
            release(found.get());
            awaitSuccessor(found.get().uid());
        } else if (found.get().process().isPresent()) {
            release(found.get());
        } else {
            restart(service); // the kubelet delays the next attempt by up to five minutes
        }
    }

    /** Without the finalizer the pod's name would be free while its etcd may still run. */
    private void awaitStopped() throws InterruptedException {
        if (!access.await(
                TIMEOUT,
                () -> access.get()
                        .filter(pod -> pod.isHeld() && pod.isDeleted() && !pod.isStopped())
                        .isEmpty())) {
            throw access.failure(access.name(), "did not stop within %d s".formatted(TIMEOUT.toSeconds()));
        }
    }

    /** Adds only this pod: the members before it are started by their own steps, which may run at the same time. */
    private void scaleUp() throws InterruptedException {
        int position = access.position(access.definition());
        if (!access.await(Duration.ofSeconds(30), () -> access.definition().replicas() >= position)) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "%s cannot be started before the pods with lower numbers".formatted(access.name()),
                    Hint.diagnose("run 'recover' to see how to start the other members"));
        }
        if (access.definition().replicas() == position) {
            access.kubectl()
                    .require(
                            "scale the StatefulSet",
                            "scale",
                            "statefulset",
                            access.spec().name(),
                            "--current-replicas=" + position,
                            "--replicas=" + (position + 1));
        }
    }

    /** It does not hold the pod, so that the member comes back even if the console is killed. */
    @Override
    public void restart(String service) throws InterruptedException {
        Optional<MemberPod> found = access.get();
        if (found.isEmpty() || found.get().isDeleted()) {
            start(service);
            return;
        }
        RemovalHook hook = prepareDeletion();
        release(found.get());
        RecentCheck.beforeSending();
        access.delete(access.name());
        RecentCheck.sent();
        awaitSuccessor(found.get().uid());
        hook.enable();
    }

    private void awaitSuccessor(String formerUid) throws InterruptedException {
        boolean started = access.await(TIMEOUT, () -> {
            Optional<MemberPod> any = access.get();
            if (any.isEmpty()) {
                createOutOfOrder(PodTemplate::memberPod);
            }
            Optional<MemberPod> pod = any.filter(found -> !found.uid().equals(formerUid));
            pod.flatMap(MemberPod::node).ifPresent(host::followTo);
            return pod.filter(found -> found.process().isPresent() || found.hasExited())
                    .isPresent();
        });
        running = null;
        if (!started) {
            throw access.failure(access.name(), "did not start within %d s".formatted(TIMEOUT.toSeconds()));
        }
    }

    @Override
    public void pause(String service) {
        throw OperatorException.of(ExitCode.INVALID_INPUT, "Kubernetes cannot pause the pod " + access.name());
    }

    /** A pod is never paused. */
    @Override
    public void resume(String service) {}

    /** Always empty: the StatefulSet decides when a changed template takes effect. */
    @Override
    public List<Path> changedSinceStart(String service, Path program, List<Path> files) {
        return List.of();
    }

    @Override
    public List<String> logTail(String service, int lines) throws InterruptedException {
        return access.log(lines).stream().map(PodLogLine::text).toList();
    }
}
