package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.KubectlProblem;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.base.job.CommandNotes;
import dev.quorate.cluster.node.HostFact;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The volume claims of a member. The first pod that uses an unbound claim decides where its volume is, and so where the member can run. */
record PodClaims(PodAccess access, StatefulSetDefinition definition) {

    /** A claim of a StatefulSet that starts at once is younger by a second or two. */
    private static final Duration CREATION_TIME = Duration.ofSeconds(10);

    /**
     * The names of those that are missing or have no volume yet.
     *
     * @param timeout how long to wait while Kubernetes is binding them for the member's pod
     */
    List<String> unbound(Duration timeout) throws InterruptedException {
        List<String> unbound = new ArrayList<>(definition.claimMounts(access.name()).stream()
                .map(StatefulSetDefinition.ClaimMount::claim)
                .distinct()
                .toList());
        access.await(timeout, () -> {
            for (String name : List.copyOf(unbound)) {
                if (get(name)
                        .filter(claim -> !claim.get("status").text("phase").equals("Pending"))
                        .isPresent()) {
                    unbound.remove(name);
                }
            }
            return unbound.isEmpty()
                    || access.get()
                            .filter(pod -> !pod.isUnschedulable() && !pod.isHeld())
                            .isEmpty();
        });
        return unbound;
    }

    /** @throws OperatorException unless a pod can use the claims without binding one */
    void requireBound(Duration timeout) throws InterruptedException {
        List<String> unbound = unbound(timeout);
        if (!unbound.isEmpty()) {
            throw withoutVolume(unbound);
        }
    }

    OperatorException withoutVolume(List<String> unbound) {
        boolean noData = PodConditions.stateMounts(definition, access.name()).stream()
                .allMatch(mount -> unbound.contains(mount.claim()));
        return new OperatorException(new Failure(
                "its claim %s is missing or has no volume".formatted(String.join(", ", unbound)),
                "see why its pod gets no volume: " + access.kubectl().line("describe", "pod", access.name()),
                ExitCode.BAD_CONNECTION,
                noData ? Refusal.NO_VOLUME : Refusal.KUBERNETES_DENIES));
    }

    void createMissing(PodTemplate template) throws InterruptedException {
        for (Map.Entry<String, JsonNode> claim : template.claims().entrySet()) {
            if (get(claim.getKey()).isEmpty()
                    && access.tryCreate(
                            "the claim " + claim.getKey(),
                            PodTemplate.bytes(claim.getValue()),
                            Set.of(KubectlProblem.ALREADY_EXISTS))) {
                CommandNotes.say(
                        "created the missing claim %s from the template of the StatefulSet".formatted(claim.getKey()));
            }
        }
    }

    /** Whether the volume with the data is known to exist on one node only. */
    boolean isLocal() throws InterruptedException {
        Optional<PlainValue> claim = get(dataClaim());
        return claim.isPresent()
                && access.kubectl()
                        .getIfPermitted(
                                "persistentvolumes", claim.get().get("spec").text("volumeName"))
                        .filter(volume -> volume.get("spec")
                                .get("nodeAffinity")
                                .toString()
                                .contains("kubernetes.io/hostname"))
                        .isPresent();
    }

    /** See {@link DataHandling#replacedVolume}. */
    Optional<HostFact> replaced() throws InterruptedException {
        String name = dataClaim();
        Instant first = created(definition.json());
        Optional<Instant> created = get(name).map(PodClaims::created).filter(first.plus(CREATION_TIME)::isBefore);
        if (created.isEmpty()) {
            return Optional.empty();
        }
        String released = access.kubectl().listIfPermitted("persistentvolumes").stream()
                .filter(volume -> volume.get("status").text("phase").equals("Released"))
                .filter(volume ->
                        volume.get("spec").get("claimRef").text("name").equals(name)
                                && volume.get("spec")
                                        .get("claimRef")
                                        .text("namespace")
                                        .equals(access.spec().namespace()))
                .map(volume -> volume.get("metadata").text("name"))
                .collect(Collectors.joining(", "));
        return Optional.of(HostFact.of(
                released.isEmpty() ? "new-claim" : "released-volume", name, created.get(), first, released));
    }

    private static Instant created(PlainValue object) {
        return Instant.parse(object.get("metadata").text("creationTimestamp"));
    }

    private String dataClaim() {
        return PodConditions.stateMounts(definition, access.name()).getFirst().claim();
    }

    private Optional<PlainValue> get(String name) throws InterruptedException {
        return access.kubectl().get("persistentvolumeclaim", name);
    }
}
