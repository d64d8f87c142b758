package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.log.ContainerExit;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.node.HostFact.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains a pod that does not serve from its status, its events, its claims and its node. It needs no temporary pod. */
public final class PodProblems {
    private static final String LAST_LINES = "--tail=50";

    private final StatefulSetDefinition definition;
    private final Kubectl kubectl;
    private final String name;
    private final List<HostFact> problems = new ArrayList<>();

    private PodProblems(StatefulSetDefinition definition, Kubectl kubectl, String name) {
        this.definition = definition;
        this.kubectl = kubectl;
        this.name = name;
    }

    /** @param pod its name */
    public static List<HostFact> of(StatefulSetDefinition definition, Kubectl kubectl, String pod)
            throws InterruptedException {
        var search = new PodProblems(definition, kubectl, pod);
        Optional<PlainValue> json = kubectl.get("pod", pod);
        if (json.isEmpty()) {
            search.explainAbsence();
        } else {
            search.explain(new MemberPod(json.get(), definition.spec().container()));
        }
        return List.copyOf(search.problems);
    }

    /**
     * The commands that delete {@code pod} and {@code claims} although their node is down.
     *
     * @param held whether a repair has stopped the pod, and may have started another one in its place
     */
    public static String deletion(Kubectl kubectl, String pod, boolean held, List<String> claims) {
        List<String> words = new ArrayList<>(List.of("delete", "--force", "--wait=false"));
        words.addAll(claims);
        words.add("pod/" + pod);
        if (!held) {
            return kubectl.line(words.toArray(String[]::new));
        }
        words.addAll(List.of("pod/" + pod + MemberPod.JOINING, "--ignore-not-found"));
        String patch =
                "--patch={\"metadata\":{\"$deleteFromPrimitiveList/finalizers\":[\"%s\"]}}".formatted(MemberPod.HOLD);
        return kubectl.line(words.toArray(String[]::new)) + "; " + kubectl.line("patch", "pod", pod, patch);
    }

    private void explainAbsence() throws InterruptedException {
        if (!definition.pods().contains(name)) {
            add(Kind.STOPPED, "it has no pod, because the StatefulSet is scaled to " + definition.replicas());
            return;
        }
        Optional<String> refusal = last(events(definition.json()), "FailedCreate|SuccessfulCreate", " " + name + " ")
                .filter(event -> event.text("reason").equals("FailedCreate"))
                .map(event -> event.text("message"));
        if (refusal.isPresent()) {
            add(
                    "pod-refused",
                    refusal.get(),
                    kubectl.line("describe", "statefulset", definition.spec().name()));
        } else {
            add(
                    Kind.STOPPED,
                    "the StatefulSet has not created its pod"
                            + (definition
                                            .json()
                                            .get("spec")
                                            .text("podManagementPolicy")
                                            .equals("OrderedReady")
                                    ? "; with OrderedReady, it waits until all earlier pods are ready"
                                    : ""));
        }
    }

    private void explain(MemberPod pod) throws InterruptedException {
        if (pod.isStopped() || (pod.isHeld() && pod.node().isEmpty())) {
            add(
                    Kind.STOPPED,
                    "Quorate has stopped it, so its pod remains Terminating (finalizer %s)".formatted(MemberPod.HOLD));
            return;
        }
        List<PlainValue> events = events(pod.json());
        boolean ready = pod.isReady() && pod.process().isPresent();
        if (pod.node().isEmpty()) {
            explainPending(pod);
        } else if (ready || !explainNode(pod, events)) {
            explainWaiting(pod, events);
            explainExit(pod, events);
            if (ready) {
                add(Kind.READY, "Kubernetes reports its pod as ready");
            }
        }
    }

    /** The scheduler only counts nodes, so a claim without a volume is named here. */
    private void explainPending(MemberPod pod) throws InterruptedException {
        String scheduler = pod.waitingReason();
        for (StatefulSetDefinition.ClaimMount mount : definition.claimMounts(name)) {
            Optional<PlainValue> claim = read("persistentvolumeclaim", mount.claim());
            String phase = claim.map(found -> found.get("status").text("phase")).orElse("");
            if (phase.equals("Lost") || (phase.equals("Pending") && scheduler.matches("(?is).*volume.*"))) {
                add("claim-unbound", mount.claim(), phase, scheduler, kubectl.line("describe", "pvc", mount.claim()));
                return;
            }
        }
        // The StatefulSet creates a missing claim only together with a pod.
        if (scheduler.matches("(?is).*persistentvolumeclaim.*(not found|being deleted).*")) {
            add("claim-missing", scheduler, kubectl.line("delete", "pod", name));
        } else {
            add("pod-unscheduled", scheduler, description());
        }
    }

    /** Whether its node is down. The status of the pod is out of date then. */
    private boolean explainNode(MemberPod pod, List<PlainValue> events) throws InterruptedException {
        String node = pod.node().orElseThrow();
        boolean down = read("node", node)
                .map(found -> found.get("status").get("conditions").items().stream()
                        .noneMatch(each -> each.text("type").equals("Ready")
                                && each.text("status").equals("True")))
                .orElseGet(() -> last(events, "(?!TaintManagerEviction).*", "")
                        .filter(event -> !pod.isReady() && event.text("reason").equals("NodeNotReady"))
                        .isPresent());
        if (down) {
            add("node-down", node, deletion(kubectl, name, pod.isHeld(), List.of()));
        }
        return down;
    }

    /** Whether one of them keeps failing. */
    private boolean explainInitContainers(PlainValue status) {
        for (PlainValue container : status.get("initContainerStatuses").items()) {
            PlainValue waiting = container.get("state").get("waiting");
            if (waiting.text("reason").matches(".*(Err|Invalid|BackOff).*")) {
                add(
                        "init-container",
                        container.text("name"),
                        waiting.text("reason"),
                        waiting.text("message"),
                        description());
                return true;
            }
        }
        return false;
    }

    private void explainWaiting(MemberPod pod, List<PlainValue> events) {
        PlainValue status = pod.json().get("status");
        if (explainInitContainers(status)) {
            return;
        }
        Optional<String> mount = last(events, "FailedMount|FailedAttachVolume|Pulling|Pulled|Created|Started", "")
                .filter(event -> event.text("reason").startsWith("Failed")
                        && status.text("phase").equals("Pending"))
                .map(event -> event.text("message"));
        if (pod.startFailure().isPresent()) {
            boolean image = pod.containerStatus()
                    .get("state")
                    .get("waiting")
                    .text("reason")
                    .contains("Image");
            add(image ? "pod-image" : "pod-container", pod.startFailure().get(), definition.image());
        } else if (mount.isPresent()) {
            add("pod-mount", mount.get(), description());
        } else if (status.has("reason")) {
            add(Kind.EXITED, "its pod has stopped: " + pod.waitingReason());
        }
    }

    private void explainExit(MemberPod pod, List<PlainValue> events) throws InterruptedException {
        PlainValue status = pod.containerStatus();
        boolean restarted = !status.get("state").has("terminated");
        PlainValue exit = status.get(restarted ? "lastState" : "state").get("terminated");
        String restarts = status.text("restartCount");
        if (!exit.exists() || pod.isDeleted()) {
            return;
        }
        // Times in this format sort as text.
        Optional<PlainValue> probe =
                last(events, "Killing", " probe").filter(event -> time(event).compareTo(exit.text("startedAt")) >= 0);
        if (exit.text("reason").equals("OOMKilled")) {
            String limit = definition.container().get("resources").get("limits").text("memory");
            problems.add(ContainerExit.outOfMemory(limit, restarts, ""));
            return;
        }
        problems.add(ContainerExit.exited(exit.text("exitCode") + " at " + exit.text("finishedAt"), restarts));
        if (probe.isPresent()) {
            add("pod-probe", failedProbe(events).orElse(probe.get()).text("message"));
        } else if (exit.has("message")) {
            add(Kind.LAST_WORDS, "Kubernetes reports: " + exit.text("message"));
        } else if (!exit.text("exitCode").equals(ContainerExit.KILLED)) {
            explainLog(pod.process().isPresent());
        }
    }

    /** A readiness probe stops nothing. */
    private static Optional<PlainValue> failedProbe(List<PlainValue> events) {
        return last(events, "Unhealthy", "Liveness probe").or(() -> last(events, "Unhealthy", "Startup probe"));
    }

    private void explainLog(boolean previous) throws InterruptedException {
        try {
            String container = "--container=" + definition.spec().container();
            CommandResult log = kubectl.require(
                    "read the log of " + name, "logs", name, container, LAST_LINES, "--previous=" + previous);
            ContainerExit.lastWords(log.text().lines().toList()).ifPresent(problems::add);
        } catch (OperatorException e) {
            unknown(e);
        }
    }

    /** Those of {@code object} itself, and not of an earlier one with its name; oldest first. */
    private List<PlainValue> events(PlainValue object) throws InterruptedException {
        try {
            return kubectl
                    .list(
                            "events",
                            "--field-selector=involvedObject.uid="
                                    + object.get("metadata").text("uid"))
                    .stream()
                    .sorted(Comparator.comparing(PodProblems::time))
                    .toList();
        } catch (OperatorException e) {
            unknown(e);
            return List.of();
        }
    }

    private static String time(PlainValue event) {
        return event.get("lastTimestamp").isText() ? event.text("lastTimestamp") : event.text("eventTime");
    }

    private static Optional<PlainValue> last(List<PlainValue> events, String reasons, String text) {
        return events.reversed().stream()
                .filter(event -> event.text("reason").matches(reasons)
                        && event.text("message").contains(text))
                .findFirst();
    }

    /** Empty if it does not exist or cannot be read. Many users may not read nodes, and the events tell enough about those. */
    private Optional<PlainValue> read(String kind, String object) throws InterruptedException {
        try {
            return kubectl.get(kind, object);
        } catch (OperatorException e) {
            if (!kind.equals("node") || !KubectlProblem.of(e).equals(Optional.of(KubectlProblem.FORBIDDEN))) {
                unknown(e);
            }
            return Optional.empty();
        }
    }

    private String description() {
        return kubectl.line("describe", "pod", name);
    }

    private void unknown(OperatorException failure) {
        add(Kind.UNKNOWN, failure.failure().what());
    }

    private void add(Kind kind, String what) {
        problems.add(HostFact.of(kind, what));
    }

    private void add(String id, Object... details) {
        problems.add(HostFact.of(id, details));
    }
}
