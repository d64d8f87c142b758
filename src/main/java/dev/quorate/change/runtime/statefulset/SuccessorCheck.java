package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out, before the pod of a member is deleted, whether Kubernetes would admit and schedule the next one. A user with the role
 * {@code edit} cannot read nodes, so in doubt the scheduler itself is asked, with a pod that mounts nothing.
 */
final class SuccessorCheck {

    private static final Duration SCHEDULER_TIMEOUT = Duration.ofSeconds(30);

    /** A plan asks several times before it deletes the pod. */
    private static final Duration MAX_AGE = Duration.ofSeconds(45);

    private final PodAccess access;
    private final boolean probes;
    private volatile String passed = "";
    private long passedAt;

    /** @param probes false for a dry run, which creates no pod for this and reports only what is certain without one */
    SuccessorCheck(PodAccess access, boolean probes) {
        this.access = access;
        this.probes = probes;
    }

    /** The next command checks again. */
    void forget() {
        passed = "";
    }

    /** A pod that has no node, or is deleted already, has nothing to lose. */
    synchronized Optional<Failure> refusal() throws InterruptedException {
        Optional<MemberPod> pod = access.get().filter(found -> found.node().isPresent() && !found.isDeleted());
        if (pod.isEmpty()
                || (pod.get().uid().equals(passed) && access.pause().nanoTime() - passedAt < MAX_AGE.toNanos())) {
            return Optional.empty();
        }
        StatefulSetDefinition definition = access.definition();
        PodTemplate template = PodTemplate.read(access, definition);
        Optional<Failure> refusal =
                access.refusalOf("the next pod of " + access.name(), PodTemplate.bytes(template.memberPod()));
        if (refusal.isEmpty()
                && probes
                && !access.await(PodAccess.QUOTA_DELAY, () -> hasRoomForMissingPods(template))) {
            refusal = Optional.of(new Failure(
                    "a ResourceQuota has no room for the pods of all members and the temporary pods",
                    "raise it; to see its use, run: " + access.kubectl().line("describe", "quota"),
                    ExitCode.ERROR));
        }
        if (refusal.isEmpty()) {
            refusal = new PeerName(access, definition)
                    .refusalOfNewPod()
                    .map(why -> why.failure().failure());
        }
        if (refusal.isEmpty()) {
            refusal = unschedulable(definition, pod.get())
                    .map(why -> failure(pod.get().node().orElseThrow(), why));
        }
        passed = refusal.isEmpty() ? pod.get().uid() : "";
        passedAt = access.pause().nanoTime();
        return refusal;
    }

    /** The server's dry run can try only one pod. Whether several fit has to be calculated. */
    private boolean hasRoomForMissingPods(PodTemplate template) throws InterruptedException {
        List<String> members = template.definition().pods();
        int missing = members.size() - access.get(members).size();
        if (missing == 0) {
            return true;
        }
        ObjectNode pod = template.memberPod();
        pod.withObject("/metadata").put("name", access.temporaryName());
        return access.tryCreate(
                        "a pod of the StatefulSet",
                        PodTemplate.bytes(pod),
                        Set.of(KubectlProblem.QUOTA),
                        PodAccess.DRY_RUN)
                && (missing == 1
                        || PodResources.read(access, template, QuotaScope.of(template), _ -> true)
                                .admitsAwaited());
    }

    private Optional<String> unschedulable(StatefulSetDefinition definition, MemberPod pod)
            throws InterruptedException {
        Optional<PlainValue> node = access.kubectl()
                .getIfPermitted("nodes", pod.node().orElseThrow())
                .map(found -> found.get("spec"));
        boolean cordoned =
                node.filter(spec -> spec.text("unschedulable").equals("true")).isPresent();
        boolean open = !cordoned && node.filter(spec -> !spec.has("taints")).isPresent();
        if (probes && (!open || mayNeedAnotherNode(definition, pod))) {
            return askScheduler(TemporaryPods.of(access, definition, Optional.empty()));
        }
        boolean tolerated = definition.podSpec().get("tolerations").items().stream()
                .anyMatch(each -> each.text("key").matches("|node.kubernetes.io/unschedulable"));
        return cordoned && !tolerated && new PodClaims(access, definition).isLocal()
                ? Optional.of("its node is cordoned, and its volume cannot move")
                : Optional.empty();
    }

    /** The labels of nodes and other pods may have changed since {@code pod} was scheduled, and so may its template. */
    private static boolean mayNeedAnotherNode(StatefulSetDefinition definition, MemberPod pod) {
        PlainValue spec = definition.podSpec();
        return !definition.isTemplateOf(pod)
                || spec.has("nodeSelector")
                || spec.get("affinity").has("nodeAffinity")
                || spec.get("affinity").has("podAffinity");
    }

    private Optional<String> askScheduler(TemporaryPods manifests) throws InterruptedException {
        String name = access.temporaryName();
        try {
            access.createWithinQuota("a temporary pod", manifests.probe(name, HelperPod.console()));
            access.await(
                    SCHEDULER_TIMEOUT,
                    () -> access.get(name)
                            .filter(probe -> probe.node().isPresent() || probe.isUnschedulable())
                            .isPresent());
            Optional<MemberPod> probe = access.get(name);
            return probe.flatMap(MemberPod::node).isPresent()
                    ? Optional.empty()
                    : Optional.of(probe.filter(MemberPod::isUnschedulable)
                            .map(MemberPod::waitingReason)
                            .orElse("the scheduler has not answered"));
        } finally {
            access.delete(name, "--force", "--grace-period=0");
        }
    }

    private Failure failure(String node, String why) {
        return new Failure(
                "the next pod of %s could not be scheduled, so the member would stay down: %s"
                        .formatted(access.name(), why),
                "make a node available that suits the pod and its volume; if %s is cordoned, run: %s"
                        .formatted(node, access.kubectl().line("uncordon", node)),
                ExitCode.ERROR);
    }
}
