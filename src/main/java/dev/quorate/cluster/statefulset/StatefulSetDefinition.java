package dev.quorate.cluster.statefulset;

import dev.quorate.adapter.document.PlainValue;
import dev.quorate.adapter.kubernetes.Kubectl;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.cluster.container.BitnamiImage;
import dev.quorate.model.nodeconfig.NodeSettings;
import dev.quorate.model.nodeconfig.Setting;
import dev.quorate.model.spec.StatefulSetSpec;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A StatefulSet as its owner has defined it now. The methods that resolve settings read ConfigMaps and Secrets on their first call.
 *
 * @param json the whole object
 * @param container the container of its template that runs etcd
 */
public record StatefulSetDefinition(StatefulSetSpec spec, PlainValue json, PlainValue container, KubeData data) {

    /**
     * A volume claim of a pod, as etcd's container mounts it.
     *
     * @param volume the name of the volume in the pod
     * @param subPath empty for the whole volume
     */
    public record ClaimMount(String volume, String claim, Path path, String subPath) {}

    /** @throws OperatorException if it cannot be read, does not exist, or is not the one that was saved */
    public static StatefulSetDefinition read(StatefulSetSpec spec) throws InterruptedException {
        return read(spec, spec.kubectl());
    }

    static StatefulSetDefinition read(StatefulSetSpec spec, Kubectl kubectl) throws InterruptedException {
        PlainValue json = kubectl.get("statefulset", spec.name())
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "there is no " + spec.described(),
                        "check that the context leads to the right Kubernetes: "
                                + kubectl.line("get", "statefulsets")));
        if (spec.uid()
                .filter(uid -> !uid.equals(json.get("metadata").text("uid")))
                .isPresent()) {
            throw notTheSavedOne(spec);
        }
        PlainValue container = containers(json).stream()
                .filter(each -> each.text("name").equals(spec.container()))
                .findFirst()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.ERROR,
                        "the %s has no container %s".formatted(spec.described(), spec.container()),
                        "repeat 'cluster adopt' with --force"));
        return new StatefulSetDefinition(spec, json, container, new KubeData(kubectl));
    }

    static OperatorException notTheSavedOne(StatefulSetSpec spec) {
        return OperatorException.of(
                ExitCode.ERROR,
                "the %s is not the one that was saved: the context now leads to another Kubernetes, or the StatefulSet was created again"
                        .formatted(spec.described()),
                "correct the kubeconfig; if this is the right StatefulSet, run 'cluster adopt NAME --namespace %s --force' or 'connect --namespace %1$s'"
                        .formatted(spec.namespace()));
    }

    public StatefulSetDefinition withHelperImage(String image) {
        return new StatefulSetDefinition(spec.withHelperImage(image), json, container, data);
    }

    /** Tells the operator which Secrets were read so far; empty if none was. */
    public Optional<String> secretsNote() {
        List<String> names = data.secretsRead();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("read the %s %s in %s; %s not stored on this machine"
                        .formatted(
                                names.size() == 1 ? "Secret" : "Secrets",
                                String.join(", ", names),
                                spec.kubectl().place(),
                                names.size() == 1 ? "it is" : "they are"));
    }

    static List<PlainValue> containers(PlainValue statefulSet) {
        return statefulSet
                .get("spec")
                .get("template")
                .get("spec")
                .get("containers")
                .items();
    }

    /** {@code spec.template.spec}. */
    public PlainValue podSpec() {
        return json.get("spec").get("template").get("spec");
    }

    public String image() {
        return container.text("image");
    }

    /** The path of etcd if the template starts it directly. Otherwise the container finds it in the PATH of its image. */
    public String program() {
        return container.get("command").texts().stream()
                .limit(1)
                .filter(first -> first.endsWith("/etcd"))
                .findFirst()
                .orElse("etcd");
    }

    /** False if the template has changed since {@code pod} was created. */
    public boolean isTemplateOf(MemberPod pod) {
        return pod.metadata()
                .get("labels")
                .text("controller-revision-hash")
                .equals(json.get("status").text("updateRevision"));
    }

    public int replicas() {
        return number(json.get("spec").text("replicas"), 1);
    }

    /** The names of the pods that it should have now. */
    public List<String> pods() {
        return pods(replicas());
    }

    /** The names that its first {@code count} pods have. */
    public List<String> pods(int count) {
        int first = number(json.get("spec").get("ordinals").text("start"), 0);
        return IntStream.range(first, first + count)
                .mapToObj(ordinal -> spec.name() + "-" + ordinal)
                .toList();
    }

    private static int number(String text, int byDefault) {
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : byDefault;
    }

    /** The settings that etcd gets in {@code pod}, with the paths of the container and with etcd's defaults. */
    public NodeSettings settings(String pod) {
        return in(pod).settings();
    }

    /** The text of a file in {@code pod}; empty unless it comes from a ConfigMap or a Secret. */
    public Optional<String> file(String pod, Path path) {
        return in(pod).file(path);
    }

    /** Present if etcd is started through the scripts of Bitnami's image. */
    public Optional<BitnamiImage> bitnami() {
        return in(pods(1).getFirst()).bitnami();
    }

    /** A {@code subPathExpr} as the kubelet expands it in {@code pod}. A variable whose value is not known is kept. */
    public String expanded(String pod, String expression) {
        return in(pod).expanded(expression);
    }

    /** Whether a path that was {@link #expanded} still refers to a variable. */
    public static boolean hasVariable(String path) {
        return path.contains("$(");
    }

    TemplateContainer in(String pod) {
        return new TemplateContainer(json, container, pod, data);
    }

    /** The claims that {@code pod} gets from the claim templates, and those that the template names. */
    public List<ClaimMount> claimMounts(String pod) {
        return container.get("volumeMounts").items().stream()
                .flatMap(mount -> claim(mount.text("name"), pod)
                        .map(claim -> new ClaimMount(
                                mount.text("name"),
                                claim,
                                Path.of("/", mount.text("mountPath")),
                                in(pod).subPath(mount)))
                        .stream())
                .toList();
    }

    /** The directories with the data of {@code pod} whose volumes are deleted with it. */
    public List<Path> temporaryDirectories(String pod) {
        return Stream.of(Setting.DATA_DIR, Setting.WAL_DIR)
                .flatMap(setting -> settings(pod).path(setting).stream())
                .filter(this::isTemporary)
                .toList();
    }

    private boolean isTemporary(Path directory) {
        return container.get("volumeMounts").items().stream()
                .filter(mount -> directory.startsWith(Path.of("/", mount.text("mountPath"))))
                .max(Comparator.comparingInt(mount -> mount.text("mountPath").length()))
                .map(mount -> mount.text("name"))
                .filter(volume -> claim(volume, "").isEmpty())
                .filter(volume -> podSpec().get("volumes").items().stream()
                        .anyMatch(each ->
                                each.text("name").equals(volume) && (each.has("emptyDir") || each.has("ephemeral"))))
                .isPresent();
    }

    private Optional<String> claim(String volume, String pod) {
        if (json.get("spec").get("volumeClaimTemplates").items().stream()
                .anyMatch(template -> template.get("metadata").text("name").equals(volume))) {
            return Optional.of(volume + "-" + pod);
        }
        return podSpec().get("volumes").items().stream()
                .filter(each -> each.text("name").equals(volume) && each.has("persistentVolumeClaim"))
                .map(each -> each.get("persistentVolumeClaim").text("claimName"))
                .findFirst();
    }

    /** The operator's resource that owns it, such as {@code EtcdCluster main}. Such a StatefulSet must not be changed. */
    public Optional<String> owner() {
        return json.get("metadata").get("ownerReferences").items().stream()
                .map(owner -> owner.text("kind") + " " + owner.text("name"))
                .findFirst();
    }
}
