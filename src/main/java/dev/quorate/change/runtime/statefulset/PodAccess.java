package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.adapter.remote.PodLogLine;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobScope;
import dev.quorate.base.time.Polling;
import dev.quorate.base.time.Sleeper;
import dev.quorate.cluster.log.RecentErrors;
import dev.quorate.cluster.node.Node;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.model.spec.ClusterSpec;
import dev.quorate.model.spec.NodeSpec;
import dev.quorate.model.spec.StatefulSetSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The pod of one member and the temporary pods beside it, through the API of Kubernetes.
 *
 * @param name of the member's pod
 */
record PodAccess(StatefulSetSpec spec, Kubectl kubectl, String name, Sleeper pause) {

    static final String DRY_RUN = "--dry-run=server";

    /** A quota counts a pod for some seconds after it has exited. */
    static final Duration QUOTA_DELAY = Duration.ofSeconds(20);

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** Most waits end within this time, during which they poll five times as often. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(3);

    PodAccess(StatefulSetSpec spec, String name, Sleeper pause) {
        this(spec, spec.kubectl(), name, pause);
    }

    /** The host of such a member has the name of its pod. */
    static PodAccess of(Node node) {
        return new PodAccess(
                node.definition().statefulSet().orElseThrow(), node.host().name(), Sleeper.real());
    }

    static PodAccess of(ClusterSpec cluster, NodeSpec member, Sleeper pause) {
        StatefulSetSpec spec = cluster.service().statefulSet().orElseThrow();
        return new PodAccess(spec, spec.pod(member), pause);
    }

    /** How many pods come before this one in {@code definition}. */
    int position(StatefulSetDefinition definition) {
        String first = definition.json().get("spec").get("ordinals").text("start");
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1))
                - (first.isEmpty() ? 0 : Integer.parseInt(first));
    }

    StatefulSetDefinition definition() throws InterruptedException {
        return StatefulSetDefinition.read(spec);
    }

    /** The pod in which the member gets its first data. The StatefulSet adopts only pods whose names end with a number. */
    String joiningName() {
        return name + MemberPod.JOINING;
    }

    Optional<MemberPod> get() throws InterruptedException {
        return get(name);
    }

    Optional<MemberPod> get(String pod) throws InterruptedException {
        return kubectl().get("pod", pod).map(this::pod);
    }

    /** Those of {@code pods} that exist, by name. */
    Map<String, MemberPod> get(List<String> pods) throws InterruptedException {
        Map<String, MemberPod> found = new HashMap<>();
        for (String each : pods) {
            get(each).ifPresent(pod -> found.put(each, pod));
        }
        return found;
    }

    MemberPod pod(PlainValue json) {
        return new MemberPod(json, spec.container());
    }

    /** @param what for messages: {@code the claim data-etcd-0} */
    void create(String what, byte[] manifest, String... options) throws InterruptedException {
        List<String> words = Stream.concat(Stream.of("create", "--validate=false", "--filename=-"), Stream.of(options))
                .toList();
        kubectl().require("create " + what, words, manifest, Kubectl.TIMEOUT);
    }

    /** Like {@link #create}, but returns false instead of failing with one of {@code tolerated}. */
    boolean tryCreate(String what, byte[] manifest, Set<KubectlProblem> tolerated, String... options)
            throws InterruptedException {
        try {
            create(what, manifest, options);
            return true;
        } catch (OperatorException e) {
            if (KubectlProblem.of(e).filter(tolerated::contains).isEmpty()) {
                throw e;
            }
            return false;
        }
    }

    void createWithinQuota(String what, byte[] manifest) throws InterruptedException {
        if (!await(QUOTA_DELAY, () -> tryCreate(what, manifest, Set.of(KubectlProblem.QUOTA)))) {
            create(what, manifest);
        }
    }

    /** Why Kubernetes would refuse a pod that takes the place of the member's, and so also its share of a quota. Creates nothing. */
    Optional<Failure> refusalOf(String what, byte[] manifest) throws InterruptedException {
        try {
            tryCreate(what, manifest, Set.of(KubectlProblem.QUOTA, KubectlProblem.ALREADY_EXISTS), DRY_RUN);
            return Optional.empty();
        } catch (OperatorException e) {
            if (e.failure().exitCode() == ExitCode.BAD_CONNECTION) {
                throw e;
            }
            return Optional.of(e.failure());
        }
    }

    String temporaryName() {
        return name + "-quorate-" + UUID.randomUUID().toString().substring(0, 6);
    }

    /** The temporary pods of {@code members}. */
    List<MemberPod> temporary(List<String> members) throws InterruptedException {
        String selector = "--selector=%s in (%s)".formatted(TemporaryPods.LABEL, String.join(",", members));
        return kubectl().list("pods", selector).stream().map(this::pod).toList();
    }

    /** The kubectl that runs {@code line} in the shell of a container. */
    ProcessBuilder shell(String pod, String container, String line) {
        return new ProcessBuilder(JobScope.commandLine(kubectl().words(shellArguments(pod, container, line))));
    }

    static List<String> shellArguments(String pod, String container, String line) {
        return List.of("exec", "--stdin", pod, "--container=" + container, "--", "sh", "-c", line);
    }

    /** Does not wait until it is gone. */
    void delete(String pod, String... options) throws InterruptedException {
        Stream<String> words = Stream.of("delete", "pod", pod, "--ignore-not-found", "--wait=false");
        kubectl()
                .require(
                        "delete the pod " + pod,
                        Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    }

    /** The last lines of the member's log, with those of the run before if the current one has too few. */
    List<PodLogLine> log(int lines) throws InterruptedException {
        Optional<MemberPod> pod =
                get().filter(found -> !found.isStopped() && (found.process().isPresent() || found.hasExited()));
        if (pod.isEmpty()) {
            return List.of();
        }
        List<PodLogLine> current = log(name, lines, false);
        if (current.size() >= lines
                || pod.get().process().isEmpty()
                || !pod.get().hasExited()) {
            return current;
        }
        return Stream.concat(log(name, lines - current.size(), true).stream(), current.stream())
                .toList();
    }

    /** @param previous whether to read the run of the container before the current one; empty if there was none */
    List<PodLogLine> log(String pod, int lines, boolean previous) throws InterruptedException {
        CommandResult result = logs(pod, lines, "--previous=" + previous);
        if (!result.succeeded() && !previous) {
            throw kubectl().failure("read the log of the pod " + pod, result.errorText());
        }
        return PodLogLine.ofTimestamped(result.text());
    }

    /** What the member has logged within {@code period}, by the clock of its node. */
    List<String> recentLog(Duration period) throws InterruptedException {
        CommandResult result = logs(name, RecentErrors.LINES, "--since=" + period.toSeconds() + "s");
        if (!result.succeeded()) {
            throw kubectl().failure("read the log of the pod " + name, result.errorText());
        }
        return PodLogLine.ofTimestamped(result.text()).stream()
                .map(PodLogLine::text)
                .toList();
    }

    private CommandResult logs(String pod, int lines, String selection) throws InterruptedException {
        List<String> arguments =
                List.of("logs", pod, "--container=" + spec.container(), "--timestamps", "--tail=" + lines, selection);
        return kubectl().run(arguments, new byte[0], Kubectl.TIMEOUT);
    }

    /** The output of {@code command} in the member's own container; empty if it cannot be run. */
    String output(List<String> command) throws InterruptedException {
        return run(command).text();
    }

    CommandResult run(List<String> command) throws InterruptedException {
        List<String> arguments = Stream.concat(
                        Stream.of("exec", name, "--container=" + spec.container(), "--"), command.stream())
                .toList();
        return kubectl().run(arguments, new byte[0], Kubectl.TIMEOUT);
    }

    boolean await(Duration timeout, Polling.Condition condition) throws InterruptedException {
        Duration rest = timeout.minus(USUAL_WAIT);
        return new Polling(pause, rest.isPositive() ? USUAL_WAIT : timeout, POLL_INTERVAL.dividedBy(5)).until(condition)
                || (rest.isPositive() && new Polling(pause, rest, POLL_INTERVAL).until(condition));
    }

    /** The failure of a wait for {@code pod}, with what Kubernetes says about it now. */
    OperatorException failure(String pod, String what) throws InterruptedException {
        return OperatorException.of(
                ExitCode.BAD_CONNECTION,
                "the pod %s %s: %s"
                        .formatted(
                                pod,
                                what,
                                get(pod).map(MemberPod::waitingReason).orElse("it does not exist")),
                "check its events and its node: " + kubectl().line("describe", "pod", name));
    }
}
