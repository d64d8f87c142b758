package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The StatefulSet of a member, with the JSON types that {@link PlainValue} does not keep. It writes the pod and the claims that the
 * StatefulSet controller would write, because under {@code OrderedReady} that creates nothing while an earlier pod is not ready.
 *
 * @param admitted the member's pod, or else another of the StatefulSet; missing if there is none
 */
record PodTemplate(StatefulSetDefinition definition, JsonNode statefulSet, JsonNode admitted, String pod) {

    static final ObjectMapper JSON = new ObjectMapper();
    static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    static PodTemplate read(PodAccess access, StatefulSetDefinition definition) throws InterruptedException {
        String admitted = access.kubectl().text("pod", access.name());
        for (String other : definition.pods()) {
            admitted = admitted.isBlank() ? access.kubectl().text("pod", other) : admitted;
        }
        String statefulSet = access.kubectl().text("statefulset", access.spec().name());
        try {
            return new PodTemplate(definition, JSON.readTree(statefulSet), JSON.readTree(admitted), access.name());
        } catch (IOException e) {
            throw OperatorException.of(
                    ExitCode.ERROR,
                    "kubectl did not print the template of the " + access.spec().described(),
                    e);
        }
    }

    /** The template, completed by what admission adds: the users and the SELinux level of a policy, and the defaults of a LimitRange. */
    ObjectNode asAdmitted() {
        ObjectNode template = statefulSet.at("/spec/template").deepCopy();
        complete(template.withObject("/spec/securityContext"), admitted.at("/spec/securityContext"));
        for (String field : List.of("securityContext", "resources")) {
            complete(etcdIn(template).withObject(field), etcdIn(admitted).path(field));
        }
        return template;
    }

    private static void complete(ObjectNode own, JsonNode added) {
        added.forEachEntry((field, value) -> {
            if (own.putIfAbsent(field, value.deepCopy()) instanceof ObjectNode nested) {
                complete(nested, value);
            }
        });
    }

    /** etcd's container in a pod or a template. */
    JsonNode etcdIn(JsonNode manifest) {
        return manifest.at("/spec/containers")
                .valueStream()
                .filter(container ->
                        container.path("name").asText().equals(definition.spec().container()))
                .findFirst()
                .orElse(JSON.missingNode());
    }

    /** The member's own pod. The controller adopts it because of its name and its labels. */
    ObjectNode memberPod() {
        ObjectNode manifest = statefulSet.at("/spec/template").deepCopy();
        manifest.put("apiVersion", "v1").put("kind", "Pod");
        manifest.withObject("/metadata")
                .put("name", pod)
                .withObject("labels")
                .put(POD_NAME, pod)
                .put("apps.kubernetes.io/pod-index", pod.substring(pod.lastIndexOf('-') + 1))
                .put(
                        "controller-revision-hash",
                        statefulSet.at("/status/updateRevision").asText());
        manifest.withObject("/spec")
                .put("hostname", pod)
                .put("subdomain", statefulSet.at("/spec/serviceName").asText())
                .putArray("volumes")
                .addAll(volumes().values());
        return manifest;
    }

    /** Takes the name of the member's pod, and never runs. Once it is deleted, it is a stopped pod. */
    ObjectNode placeholder() {
        ObjectNode manifest = memberPod();
        manifest.withArray("/metadata/finalizers").add(MemberPod.HOLD);
        manifest.withObject("/spec").put("schedulerName", "quorate-none").remove("nodeName");
        return manifest;
    }

    /** The volumes of the member's pod, by name. */
    Map<String, JsonNode> volumes() {
        Map<String, JsonNode> volumes = new LinkedHashMap<>();
        statefulSet
                .at("/spec/template/spec/volumes")
                .forEach(volume -> volumes.put(volume.path("name").asText(), volume));
        for (JsonNode claim : statefulSet.at("/spec/volumeClaimTemplates")) {
            String name = claim.at("/metadata/name").asText();
            ObjectNode volume = JSON.createObjectNode().put("name", name);
            volume.putObject("persistentVolumeClaim").put("claimName", name + "-" + pod);
            volumes.put(name, volume);
        }
        return volumes;
    }

    /** The member's claims, by name. */
    Map<String, JsonNode> claims() {
        Map<String, JsonNode> claims = new LinkedHashMap<>();
        for (JsonNode template : statefulSet.at("/spec/volumeClaimTemplates")) {
            String name = template.at("/metadata/name").asText() + "-" + pod;
            ObjectNode claim = template.deepCopy();
            claim.put("apiVersion", "v1").put("kind", "PersistentVolumeClaim").remove("status");
            claim.withObject("/metadata").put("name", name);
            statefulSet.at("/spec/selector/matchLabels").forEachEntry(claim.withObject("/metadata/labels")::set);
            claims.put(name, claim);
        }
        return claims;
    }

    static byte[] bytes(JsonNode manifest) {
        return manifest.toString().getBytes(StandardCharsets.UTF_8);
    }
}
