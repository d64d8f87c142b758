package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.node.RunProblem;
import dev.quorate.cluster.node.RunProblem.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Explains a pod that does not serve from its status, its events, its claims and its node. It needs no temporary pod. */
public final class PodProblems {
    private static final String LAST_LINES = "--tail=50";
    private static final String IN_TEMPLATE = "in the chart's values or the manifest";

    /** A pod that is not ready keeps its old template. Deleting it by hand would start Bitnami's script on unprotected data. */
    private static final String THEN_START = ", and run 'cluster up' to create the pod again";

    private final StatefulSetDefinition definition;
    private final Kubectl kubectl;
    private final String name;
    private final List<RunProblem> problems = new ArrayList<>();

    private PodProblems(StatefulSetDefinition definition, Kubectl kubectl, String name) {
        this.definition = definition;
        this.kubectl = kubectl;
        this.name = name;
    }

    /** @param pod its name */
    public static List<RunProblem> of(StatefulSetDefinition definition, Kubectl kubectl, String pod)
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
            add(Kind.STOPPED, "it has no pod, because the StatefulSet is scaled to " + definition.replicas(), "");
            return;
        }
        Optional<String> refusal = last(events(definition.json()), "FailedCreate|SuccessfulCreate", " " + name + " ")
                .filter(event -> event.text("reason").equals("FailedCreate"))
                .map(event -> event.text("message"));
        if (refusal.isPresent()) {
            add(
                    Kind.BLOCKED,
                    "Kubernetes cannot create its pod: " + refusal.get(),
                    "correct what refuses the pod; for details, run: "
                            + kubectl.line(
                                    "describe", "statefulset", definition.spec().name()));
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
                                    : ""),
                    "");
        }
    }

    private void explain(MemberPod pod) throws InterruptedException {
        if (pod.isStopped() || (pod.isHeld() && pod.node().isEmpty())) {
            add(
                    Kind.STOPPED,
                    "Quorate has stopped it, so its pod remains Terminating (finalizer %s)".formatted(MemberPod.HOLD),
                    "");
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
                add(Kind.READY, "Kubernetes reports its pod as ready", "");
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
                add(
                        Kind.DATA_OUT_OF_REACH,
                        "its pod is Pending, and its claim %s has no volume (%s): %s"
                                .formatted(mount.claim(), phase, scheduler),
                        "provide a volume for that claim; for details, run: "
                                + kubectl.line("describe", "pvc", mount.claim()));
                return;
            }
        }
        // The StatefulSet creates a missing claim only together with a pod.
        String remedy = scheduler.matches("(?is).*persistentvolumeclaim .*(not found|being deleted).*")
                ? "delete the pod, so that the StatefulSet creates it with a new claim: "
                        + kubectl.line("delete", "pod", name)
                : "make a node available that suits the pod and its volume" + details();
        add(Kind.DATA_OUT_OF_REACH, "its pod is Pending: " + scheduler, remedy);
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
            add(
                    Kind.DATA_OUT_OF_REACH,
                    "its node %s is not ready".formatted(node),
                    "bring the node back; if it will stay powered off and the volume can be attached to another node, move the pod: "
                            + deletion(kubectl, name, pod.isHeld(), List.of()));
        }
        return down;
    }

    /** Whether one of them keeps failing. */
    private boolean explainInitContainers(PlainValue status) {
        for (PlainValue container : status.get("initContainerStatuses").items()) {
            PlainValue waiting = container.get("state").get("waiting");
            if (waiting.text("reason").matches(".*(Err|Invalid|BackOff).*")) {
                add(
                        Kind.BLOCKED,
                        "its init container %s fails: %s: %s"
                                .formatted(container.text("name"), waiting.text("reason"), waiting.text("message")),
                        "correct that container " + IN_TEMPLATE + details());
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
            add(
                    Kind.BLOCKED,
                    "its container cannot be started: " + pod.startFailure().get(),
                    (image
                                    ? "make the image %s available to the node, or correct it "
                                            .formatted(definition.image())
                                    : "create what is missing, or correct the container ")
                            + IN_TEMPLATE
                            + THEN_START);
        } else if (mount.isPresent()) {
            add(
                    Kind.DATA_OUT_OF_REACH,
                    "a volume of its pod cannot be mounted: " + mount.get(),
                    "make that volume available" + details());
        } else if (status.has("reason")) {
            add(Kind.EXITED, "its pod has stopped: " + pod.waitingReason(), "");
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
            problems.add(RunProblem.outOfMemory(limit, restarts, "raise the memory limit " + IN_TEMPLATE + THEN_START));
            return;
        }
        problems.add(RunProblem.exited(exit.text("exitCode") + " at " + exit.text("finishedAt"), restarts));
        if (probe.isPresent()) {
            add(
                    Kind.PROBE_FAILED,
                    "the kubelet has stopped it: "
                            + failedProbe(events).orElse(probe.get()).text("message"),
                    "correct that probe, or give etcd more time to start, " + IN_TEMPLATE + THEN_START);
        } else if (exit.has("message")) {
            add(Kind.LAST_WORDS, "Kubernetes reports: " + exit.text("message"), "");
        } else if (!exit.text("exitCode").equals(RunProblem.KILLED)) {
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
            RunProblem.lastWords(log.text().lines().toList()).ifPresent(problems::add);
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

    private String details() {
        return "; for details, run: " + kubectl.line("describe", "pod", name);
    }

    private void unknown(OperatorException failure) {
        add(Kind.UNKNOWN, failure.failure().what(), "");
    }

    private void add(Kind kind, String what, String remedy) {
        problems.add(new RunProblem(kind, what, remedy));
    }
}
