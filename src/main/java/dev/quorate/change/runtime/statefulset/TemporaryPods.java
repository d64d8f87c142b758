package dev.quorate.change.runtime.statefulset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.remote.ShellCommand;
import dev.quorate.cluster.statefulset.MemberPod;
import dev.quorate.cluster.statefulset.StatefulSetDefinition;
import dev.quorate.model.spec.StatefulSetSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * Writes the manifests of temporary pods. They have the volumes, the user and the placement of a member's pod, and none of its
 * probes, hooks, variables and other containers.
 *
 * @param template see {@link PodTemplate#asAdmitted}
 * @param node empty to let the scheduler choose one that suits the member
 */
record TemporaryPods(PodTemplate source, JsonNode template, PodResources resources, Optional<String> node) {

    /** The label of all temporary pods. Its value is the name of the member's pod. */
    static final String LABEL = "quorate.dev/temporary";

    /** The annotation of a helper pod that says which process on which machine uses it. */
    static final String CONSOLE = "quorate.dev/console";

    static final String SHELL = "shell";

    /** A directory in memory that only a helper pod has. */
    static final Path WORK = Path.of("/quorate/work");

    /** Where a helper pod mounts the volume with the data directory a second time. */
    static final Path VOLUME = Path.of("/quorate/volume");

    private static final List<String> SHARED = List.of(
            "securityContext",
            "imagePullSecrets",
            "serviceAccountName",
            "tolerations",
            "priorityClassName",
            "runtimeClassName",
            "hostUsers");
    private static final List<String> NETWORK = List.of("hostNetwork", "dnsPolicy", "dnsConfig", "hostAliases");

    /** The user of a process, by numbers. */
    record User(long id, long group) {}

    /** Most volumes can be attached to only one node at a time, so the pods go to that of {@code member}. */
    static TemporaryPods of(PodAccess access, StatefulSetDefinition definition, Optional<MemberPod> member)
            throws InterruptedException {
        PodTemplate source = PodTemplate.read(access, definition);
        return new TemporaryPods(
                source,
                source.asAdmitted(),
                PodResources.read(
                        access,
                        source,
                        QuotaScope.of(source).ofTemporaryPods(),
                        pod -> !pod.hasFinished() && !pod.isStopped()),
                member.flatMap(MemberPod::node));
    }

    TemporaryPods on(Optional<String> other) {
        return new TemporaryPods(source, template, resources, other);
    }

    /** A pod without a level gets a random one, and the volume is relabeled with it. That would lock a running etcd out. */
    TemporaryPods withLevelOf(String processLabel) {
        Matcher label = SelinuxLevel.LABEL.matcher(processLabel);
        JsonNode labeled = template.deepCopy();
        if (label.matches()) {
            labeled.withObject("/spec/securityContext/seLinuxOptions").put("level", label.group(1));
        }
        return new TemporaryPods(source, labeled, resources, node);
    }

    StatefulSetDefinition definition() {
        return source.definition();
    }

    /**
     * A pod with a shell. Its second container only idles in etcd's image, which may have no shell: the first one runs the programs of
     * that image through {@code /proc}.
     *
     * @param script what the shell runs
     * @param user of the shell, if not the one that the template or the helper image has
     */
    byte[] helper(String name, String console, ShellCommand script, Optional<User> user) {
        ObjectNode manifest = manifest(name);
        manifest.withObject("/metadata/annotations")
                .put(CONSOLE, console)
                .put("sidecar.istio.io/inject", "false")
                .put("linkerd.io/inject", "disabled");
        ObjectNode spec = manifest.withObject("/spec").put("shareProcessNamespace", true);
        spec.withArray("volumes")
                .addObject()
                .put("name", "quorate-work")
                .putObject("emptyDir")
                .put("medium", "Memory");
        ObjectNode shell =
                container(SHELL, script.words()).put("image", helperImage()).put("imagePullPolicy", "IfNotPresent");
        shell.set("resources", resources.of(etcd().path("resources"), true));
        shell.withArray("volumeMounts").addObject().put("name", "quorate-work").put("mountPath", WORK.toString());
        StatefulSetDefinition.ClaimMount data = dataMount();
        shell.withArray("volumeMounts")
                .addObject()
                .put("name", data.volume())
                .put("mountPath", VOLUME.toString())
                .put("subPath", data.subPath());
        user.or(this::requiredUser)
                .ifPresent(found -> shell.withObject("/securityContext")
                        .put("runAsUser", found.id())
                        .put("runAsGroup", found.group()));
        spec.putArray("containers").add(shell).add(idle("gateway", "start"));
        return PodTemplate.bytes(manifest);
    }

    /** A pod without volumes that prints its SELinux label, and exits. */
    byte[] labelProbe(String name, String console) {
        ObjectNode manifest = manifest(name);
        manifest.withObject("/metadata/annotations").put(CONSOLE, console);
        ObjectNode shell = container(SHELL, SelinuxLevel.READ_LABEL)
                .put("image", helperImage())
                .put("imagePullPolicy", "IfNotPresent");
        shell.set("resources", resources.of(etcd().path("resources"), false));
        shell.remove("volumeMounts");
        requiredUser().ifPresent(user -> shell.withObject("/securityContext").put("runAsUser", user.id()));
        manifest.withObject("/spec").remove("volumes");
        manifest.withObject("/spec").putArray("containers").add(shell);
        return PodTemplate.bytes(manifest);
    }

    /** A pod that the scheduler places as it would the member's next pod. The kubelet mounts no volume that no container uses. */
    byte[] probe(String name, String console) {
        ObjectNode manifest = on(Optional.empty()).manifest(name);
        manifest.withObject("/metadata/annotations").put(CONSOLE, console);
        manifest.withObject("/spec").putArray("containers").add(idle("--version"));
        return PodTemplate.bytes(manifest);
    }

    private ObjectNode idle(String... arguments) {
        ObjectNode idle = container(
                definition().spec().container(),
                Stream.concat(Stream.of(definition().program()), Stream.of(arguments))
                        .toList());
        idle.remove("volumeMounts");
        return idle.set("resources", resources.of(etcd().path("resources"), false));
    }

    /**
     * A pod that runs etcd with {@code variables} under the DNS name of the member, whose own pod must be stopped. Kubernetes
     * deletes it together with that pod.
     *
     * @param ready whether it becomes ready, which it must not unless it needs that for its name, because it then gets clients
     */
    byte[] joining(String name, Map<String, String> variables, Optional<MemberPod> member, boolean ready) {
        ObjectNode manifest = manifest(name);
        ObjectNode metadata = manifest.withObject("/metadata");
        template.path("metadata").path("labels").forEachEntry(metadata.withObject("/labels")::set);
        template.path("metadata").path("annotations").forEachEntry(metadata.withObject("/annotations")::set);
        metadata.withObject("/labels").put(PodTemplate.POD_NAME, source.pod());
        member.ifPresent(owner -> metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", source.pod())
                .put("uid", owner.uid()));
        ObjectNode spec = manifest.withObject("/spec")
                .put("restartPolicy", "OnFailure")
                .put("hostname", source.pod())
                .put("subdomain", definition().json().get("spec").text("serviceName"));
        copy(template.path("spec"), NETWORK, spec);
        if (!ready) {
            spec.putArray("readinessGates").addObject().put("conditionType", LABEL);
        }
        ObjectNode etcd =
                container(definition().spec().container(), List.of(definition().program()));
        copy(etcd(), List.of("ports", "resources"), etcd);
        variables.forEach((variable, value) ->
                etcd.withArray("env").addObject().put("name", variable).put("value", value.replace("$", "$$")));
        spec.putArray("containers").add(etcd);
        return PodTemplate.bytes(manifest);
    }

    private ObjectNode manifest(String name) {
        ObjectNode manifest =
                PodTemplate.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Pod");
        manifest.putObject("metadata").put("name", name).putObject("labels").put(LABEL, source.pod());
        ObjectNode spec = manifest.putObject("spec")
                .put("restartPolicy", "Never")
                .put("automountServiceAccountToken", false)
                .put("enableServiceLinks", false);
        copy(template.path("spec"), SHARED, spec);
        // By default, each mount changes the group and the mode of all files in the volume.
        spec.withObject("/securityContext").put("fsGroupChangePolicy", "OnRootMismatch");
        chooseNode(spec);
        spec.set("volumes", volumes());
        return manifest;
    }

    /** A given node may no longer match the template. */
    private void chooseNode(ObjectNode spec) {
        if (node.isPresent()) {
            spec.put("nodeName", node.get());
            return;
        }
        copy(template.path("spec"), List.of("nodeSelector", "affinity", "schedulerName"), spec);
        // A constraint does not count a pod without the members' labels, so it would admit this one next to another
        // member.
        for (JsonNode constraint : template.at("/spec/topologySpreadConstraints")) {
            ObjectNode term = spec.withArray(
                            "/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution")
                    .addObject()
                    .put("weight", 100)
                    .putObject("podAffinityTerm");
            copy(constraint, List.of("topologyKey", "labelSelector"), term);
        }
        for (JsonNode terms : spec.at("/affinity/podAntiAffinity")) {
            List<String> others = definition().pods().stream()
                    .filter(other -> !other.equals(source.pod()))
                    .toList();
            for (JsonNode term : terms.valueStream().toList()) {
                if (!others.isEmpty() && selectsMembers(term)) {
                    // A member without a pod is where its temporary pod is.
                    JsonNode twin = term.deepCopy();
                    require(selector(twin).removeAll(), LABEL, "In", others);
                    ((ArrayNode) terms).add(twin);
                }
                if (term.findValue("labelSelector") != null) {
                    require(selector(term), PodTemplate.POD_NAME, "NotIn", List.of(source.pod()));
                }
            }
        }
    }

    private boolean selectsMembers(JsonNode term) {
        JsonNode labels = template.at("/metadata/labels");
        JsonNode selector = term.findPath("labelSelector");
        return !selector.isEmpty()
                && selector.path("matchLabels")
                        .propertyStream()
                        .allMatch(label -> labels.path(label.getKey()).equals(label.getValue()))
                && selector.path("matchExpressions")
                        .valueStream()
                        .allMatch(rule -> rule.path("operator").asText().equals("In")
                                && rule.path("values")
                                        .valueStream()
                                        .anyMatch(labels.path(rule.path("key").asText())::equals));
    }

    private static ObjectNode selector(JsonNode term) {
        return (ObjectNode) term.findPath("labelSelector");
    }

    private static void require(ObjectNode selector, String label, String operator, List<String> values) {
        values.forEach(selector.withArray("matchExpressions")
                .addObject()
                .put("key", label)
                .put("operator", operator)
                .putArray("values")::add);
    }

    private ArrayNode volumes() {
        Map<String, JsonNode> volumes = source.volumes();
        volumes.keySet().retainAll(etcd().path("volumeMounts").findValuesAsText("name"));
        return PodTemplate.JSON.createArrayNode().addAll(volumes.values());
    }

    private ObjectNode container(String name, List<String> command) {
        ObjectNode container = PodTemplate.JSON.createObjectNode().put("name", name);
        copy(etcd(), List.of("image", "imagePullPolicy", "securityContext"), container);
        container.set("volumeMounts", mounts());
        command.forEach(word -> container.withArray("command").add(word.replace("$", "$$")));

        return container;
    }

    /**
     * The mounts of etcd's container. A temporary pod lacks its variables, so each {@code subPathExpr} is expanded here. One that
     * only the kubelet can expand is skipped; {@link PodConditions#stateMounts} refuses that for the data.
     */
    private ArrayNode mounts() {
        ArrayNode mounts = PodTemplate.JSON.createArrayNode();
        for (JsonNode original : etcd().path("volumeMounts")) {
            ObjectNode mount = original.deepCopy();
            if (mount.has("subPathExpr")) {
                String path = definition()
                        .expanded(source.pod(), mount.remove("subPathExpr").asText());
                mount.put("subPath", path);
            }
            if (!StatefulSetDefinition.hasVariable(mount.path("subPath").asText())) {
                mounts.add(mount);
            }
        }
        return mounts;
    }

    /** The helper image probably has root as its user, which {@code runAsNonRoot} refuses. */
    private Optional<User> requiredUser() {
        List<JsonNode> contexts =
                List.of(etcd().path("securityContext"), template.path("spec").path("securityContext"));
        boolean unnamed = contexts.stream()
                        .anyMatch(context -> context.path("runAsNonRoot").asBoolean())
                && contexts.stream().noneMatch(context -> context.has("runAsUser"));
        return unnamed ? Optional.of(new User(65534, 65534)) : Optional.empty();
    }

    /** Bitnami's image has a shell, and the node has that image already. */
    String helperImage() {
        String chosen = definition().spec().helperImage();
        return chosen.equals(StatefulSetSpec.DEFAULT_HELPER_IMAGE)
                        && definition().bitnami().isPresent()
                ? definition().image()
                : chosen;
    }

    private StatefulSetDefinition.ClaimMount dataMount() {
        return PodConditions.stateMounts(definition(), source.pod()).getFirst();
    }

    private JsonNode etcd() {
        return source.etcdIn(template);
    }

    private static void copy(JsonNode from, List<String> fields, ObjectNode to) {
        fields.stream()
                .filter(from::has)
                .forEach(field -> to.set(field, from.get(field).deepCopy()));
    }
}
