package dev.quorate.change.runtime.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.etcd.Quorum;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.kernel.plan.StepState;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What must hold before the pod of a member is deleted, so that it comes back with its data. Each deletion checks it again. */
record PodConditions(PodAccess access, StatefulSetDefinition definition, int members) {

    /** @throws OperatorException if deleting the pod could lose the member or its data */
    void requireDeletable() throws InterruptedException {
        requireWanted();
        Optional<StepState.Blocked> refusal = refusalOfDeletion();
        if (refusal.isEmpty()) {
            refusal = refusalOfOutage(new PeerName(access, definition).needsReadyPod());
            if (refusal.isPresent() && othersHaveQuorum(access.get(definition.pods()))) {
                return;
            }
        }
        if (refusal.isPresent()) {
            throw refusal.get().failure();
        }
    }

    /** Whether a majority of {@code pods} runs without this one. */
    boolean othersHaveQuorum(Map<String, MemberPod> pods) {
        return pods.values().stream()
                        .filter(pod -> !pod.name().equals(access.name())
                                && pod.process().isPresent())
                        .count()
                >= Quorum.majorityOf(members);
    }

    /** @throws OperatorException if somebody has scaled the StatefulSet since the plan was checked */
    void requireWanted() {
        if (definition.replicas() != members) {
            throw wrongReplicas().failure();
        }
    }

    StepState.Blocked wrongReplicas() {
        return new StepState.Blocked(
                "the StatefulSet is scaled to %d, but the cluster has %d members"
                        .formatted(definition.replicas(), members),
                "pause whatever scales it, and run: %s; if the members have changed, repeat 'cluster adopt' with --force"
                        .formatted(kubectlLine(
                                "scale", "statefulset", access.spec().name(), "--replicas=" + members)));
    }

    Optional<StepState.Blocked> refusalOfDeletion() throws InterruptedException {

        Optional<StepState.Blocked> refusal = definition
                .owner()
                .map(owner -> new StepState.Blocked(
                        "the StatefulSet belongs to %s, whose operator would undo the change".formatted(owner),
                        "use the procedure of that operator"))
                .or(this::hook)
                .or(this::partition);
        return refusal.isPresent() ? refusal : claims();
    }

    private Optional<StepState.Blocked> hook() {
        if (RemovalHook.kind(definition) != RemovalHook.Kind.REMOVES) {
            return Optional.empty();
        }
        return Optional.of(
                new StepState.Blocked(
                        "the preStop hook of the StatefulSet removes a member from the cluster whenever its pod is deleted",
                        "remove that hook from the template, or make it check that the StatefulSet is being scaled down in a script of its own"));
    }

    private Optional<StepState.Blocked> claims() throws InterruptedException {
        for (StatefulSetDefinition.ClaimMount mount : stateMounts(definition, access.name())) {
            Optional<PlainValue> claim = access.kubectl().get("persistentvolumeclaim", mount.claim());
            if (claim.filter(found -> found.get("metadata").has("deletionTimestamp"))
                    .isPresent()) {
                return Optional.of(new StepState.Blocked(
                        "somebody has deleted the claim %s, so its data would be lost with the pod"
                                .formatted(mount.claim()),
                        Hint.fix("save the data with 'snapshot save', then run '%s'"
                                        .formatted(kubectlLine("delete", "pod", access.name())))
                                .plus(", and ", Hint.diagnose("run 'recover'"))));
            }
        }
        return Optional.empty();
    }

    /** Quorate creates a pod only from the current template. */
    private Optional<StepState.Blocked> partition() {
        PlainValue status = definition.json().get("status");
        String partition = definition
                .json()
                .get("spec")
                .get("updateStrategy")
                .get("rollingUpdate")
                .text("partition");
        int position = access.position(definition);
        if (!isOrdered()
                || position == 0
                || partition.isEmpty()
                || position >= Integer.parseInt(partition)
                || status.text("currentRevision").equals(status.text("updateRevision"))) {
            return Optional.empty();
        }
        return Optional.of(new StepState.Blocked(
                "a partition keeps %s at an older template, and the StatefulSet creates it only while all earlier pods are ready"
                        .formatted(access.name()),
                "finish or undo the rolling update first"));
    }

    /** Whether the StatefulSet wants the pod, but does not create it, because it is {@code OrderedReady}. */
    boolean waitsForEarlierPod() throws InterruptedException {
        return isOrdered()
                && access.position(definition) > 0
                && definition.pods().contains(access.name())
                && waitsAmong(access.get(definition.pods()));
    }

    boolean waitsAmong(Map<String, MemberPod> pods) {
        return definition.pods().stream()
                .limit(isOrdered() ? access.position(definition) : 0)
                .map(name -> Optional.ofNullable(pods.get(name)))
                .anyMatch(earlier ->
                        earlier.filter(pod -> pod.isReady() && !pod.isDeleted()).isEmpty());
    }

    /**
     * Why the members could not be started again after all have been stopped.
     *
     * @param namesNeedReadyPods see {@link PeerName#needsReadyPod}
     */
    Optional<StepState.Blocked> refusalOfOutage(boolean namesNeedReadyPods) {
        if (members > 1
                && definition.bitnami().filter(BitnamiImage::restoresByItself).isPresent()) {
            return Optional.of(new StepState.Blocked(
                    "the chart's disaster recovery is on, so the pods would replace their data with its newest snapshot when they start",
                    "turn it off first: "
                            + kubectlLine(
                                    "set", "env", "statefulset/" + access.spec().name(), "ETCD_DISASTER_RECOVERY=no")
                            + ", or set disasterRecovery.enabled=false in the chart's values"));
        }
        PeerName name = new PeerName(access, definition);
        return members > 1 && namesNeedReadyPods && name.readinessNeedsPeers()
                ? Optional.of(name.refusal("the members could not find each other again"))
                : Optional.empty();
    }

    private boolean isOrdered() {
        return !definition.json().get("spec").text("podManagementPolicy").equals("Parallel");
    }

    private String kubectlLine(String... arguments) {
        return access.kubectl().line(arguments);
    }

    /**
     * The mounts with the data directory and, after it, the write-ahead log.
     *
     * @throws OperatorException if one of those is not on a claim: a temporary pod would see an empty directory in its place
     */
    static List<StatefulSetDefinition.ClaimMount> stateMounts(StatefulSetDefinition definition, String pod) {
        NodeSettings settings = definition.settings(pod);
        if (definition.claimMounts(pod).stream().anyMatch(mount -> mount.path().equals(BitnamiImage.DATA))) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the volume of %s is mounted on %s, so it has no directory for old data that Bitnami's start-up script cannot delete"
                            .formatted(pod, BitnamiImage.DATA),
                    "move the content of the volume to a subdirectory named data, and mount the volume on "
                            + BitnamiImage.VOLUME);
        }
        return Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .flatMap(setting -> settings.path(setting).stream())
                .map(directory -> definition.claimMounts(pod).stream()
                        .filter(mount -> directory.startsWith(mount.path()))
                        .max(Comparator.comparingInt(mount -> mount.path().getNameCount()))
                        .orElseThrow(() -> OperatorException.of(
                                ExitCode.ERROR,
                                "%s of %s is not on a volume claim, so Quorate cannot read it, and it may be deleted with the pod"
                                        .formatted(directory, pod),
                                "run 'snapshot save', then give the StatefulSet a volume claim template")))
                .distinct()
                .map(mount -> requireKnownPath(mount, pod))
                .toList();
    }

    private static StatefulSetDefinition.ClaimMount requireKnownPath(
            StatefulSetDefinition.ClaimMount mount, String pod) {
        if (StatefulSetDefinition.hasVariable(mount.subPath())) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "the data of %s is in the subPathExpr %s, whose value is known only while the pod runs"
                            .formatted(pod, mount.subPath()),
                    "run 'snapshot save', then use a subPath, or a subPathExpr that depends only on the name of the pod");
        }
        return mount;
    }
}
