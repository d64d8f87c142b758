package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.adapter.remote.CommandResult;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds out whether a second mount could lock a running member out of its files. With SELinux, a pod without a level gets a random
 * one, and its volume is relabeled. A temporary pod takes the level of the member if that can be read, which needs {@code cat}.
 */
record SelinuxLevel(PodAccess access, StatefulSetDefinition definition) {

    static final List<String> READ_LABEL = List.of("cat", "/proc/self/attr/current");
    static final Pattern LABEL = Pattern.compile("\\w+:\\w+:\\w+:(s0:c\\d+,c\\d+)\\W*");

    /** These systems use AppArmor or nothing, which saves a pod to find it out. */
    private static final Pattern WITHOUT_SELINUX = Pattern.compile("Debian|Ubuntu|Container-Optimized OS|Alpine");

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);

    /** @param certain whether the node was seen to use SELinux */
    record Risk(String pod, String node, boolean certain) {

        static final String REMEDY = "set seLinuxOptions.level in the template first, or scale the StatefulSet to 0";

        String what() {
            return "the SELinux level of %s cannot be read, and %s, mounting its volume in a temporary pod can crash the member"
                    .formatted(
                            pod,
                            (certain ? "because the node %s uses SELinux" : "if the node %s uses SELinux")
                                    .formatted(node));
        }

        String warning() {
            return what() + "; " + REMEDY;
        }
    }

    /** Empty if the member is not running, its level is known, or its node has no SELinux. Creates no pod, so it is never certain. */
    Optional<Risk> risk() throws InterruptedException {
        Optional<MemberPod> pod = access.get().filter(found -> found.process().isPresent());
        if (pod.isEmpty() || hasLevel(pod.get())) {
            return Optional.empty();
        }
        String node = pod.get().node().orElse("");
        if (lacksSelinux(node) || isLabel(access.run(READ_LABEL))) {
            return Optional.empty();
        }
        return Optional.of(new Risk(access.name(), node, false));
    }

    /** Refuses unless there is no {@link #risk}, or a pod that mounts nothing shows that the node has no SELinux. */
    void requireSafeMount() throws InterruptedException {
        Optional<Risk> risk = risk();
        if (risk.isEmpty()) {
            return;
        }
        Optional<Boolean> labeled = probe(access.get());
        if (labeled.orElse(true)) {
            throw HelperPod.denied(
                    new Risk(risk.get().pod(), risk.get().node(), labeled.isPresent()).what(), Risk.REMEDY);
        }
    }

    private boolean hasLevel(MemberPod pod) {
        PlainValue spec = pod.json().get("spec");
        Stream<PlainValue> etcd = spec.get("containers").items().stream()
                .filter(container -> container.text("name").equals(access.spec().container()));
        return Stream.concat(Stream.of(spec), etcd)
                .anyMatch(part ->
                        part.get("securityContext").get("seLinuxOptions").has("level"));
    }

    private boolean lacksSelinux(String node) throws InterruptedException {
        return access.kubectl()
                .getIfPermitted("nodes", node)
                .filter(found -> WITHOUT_SELINUX
                        .matcher(found.get("status").get("nodeInfo").text("osImage"))
                        .find())
                .isPresent();
    }

    /** Without a security module, the kernel refuses to read the file. */
    private static boolean isLabel(CommandResult read) {
        return read.succeeded() || read.errorText().contains("Invalid argument");
    }

    /** Whether a pod without volumes gets a level on the member's node; empty if no such pod can run. */
    private Optional<Boolean> probe(Optional<MemberPod> member) throws InterruptedException {
        String name = access.temporaryName();
        try {
            access.create(
                    "a temporary pod",
                    TemporaryPods.of(access, definition, member).labelProbe(name, HelperPod.console()));
            try {
                return label(name).map(label -> LABEL.matcher(label).matches());
            } finally {
                access.delete(name, "--force", "--grace-period=0");
            }
        } catch (OperatorException _) {
            return Optional.empty();
        }
    }

    private Optional<String> label(String probe) throws InterruptedException {
        access.await(
                PROBE_TIMEOUT,
                () -> access.get(probe)
                        .filter(pod -> !pod.hasFinished() && pod.startFailure().isEmpty())
                        .isEmpty());
        CommandResult log = access.kubectl().run(List.of("logs", probe), new byte[0], Kubectl.TIMEOUT);
        return log.succeeded() && !log.text().isBlank() ? Optional.of(log.text()) : Optional.empty();
    }
}
