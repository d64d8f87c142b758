package dev.quorate.format.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.kernel.output.LineSink;
import dev.quorate.kernel.output.Tree;
import dev.quorate.kernel.output.YamlRenderer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A decoded object of Kubernetes. Immutable. */
public final class KubeObject implements KubeValue {
    /** How an object is stored. */
    enum Encoding {
        PROTOBUF,
        JSON
    }

    private static final List<String> SET_BY_SERVER =
            List.of("creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation", "selfLink");

    private final ObjectNode content;
    private final Encoding encoding;
    private final List<String> unknownFields;

    KubeObject(ObjectNode content, Encoding encoding, List<String> unknownFields) {
        this.content = content;
        this.encoding = encoding;
        this.unknownFields = unknownFields;
    }

    @Override
    public String description() {
        return KubeValue.name(content.path("apiVersion").asText()) + " "
                + KubeValue.name(content.path("kind").asText());
    }

    @Override
    public void show(LineSink out) {
        new YamlRenderer(out).write(masked().withoutManagedFields().tree());
        remarks(true).forEach(remark -> out.line("# " + remark));
    }

    public Tree tree() {
        return KubeJson.sorted(content);
    }

    /** The value of a field of its metadata, such as {@code creationTimestamp}; empty if it is not set. */
    public String metadata(String field) {
        return Objects.requireNonNullElse(content.path("metadata").path(field).textValue(), "");
    }

    /** The values at the end of a path of {@code fields}, as text. A list on the way gives those of all its items. */
    public List<String> texts(String... fields) {
        Stream<JsonNode> nodes = Stream.of(content);
        for (String field : fields) {
            nodes = nodes.map(node -> node.path(field))
                    .flatMap(node -> node.isArray() ? node.valueStream() : Stream.of(node));
        }
        return nodes.filter(node -> node.isValueNode() && !node.isNull())
                .map(JsonNode::asText)
                .toList();
    }

    /** What a reader must know about parts that are not shown. */
    public List<String> remarks(boolean masked) {
        List<String> remarks = new ArrayList<>();
        if (masked && isSecret()) {
            remarks.add("the secret is masked; to show it, use kube get --show-secrets");
        }
        if (!unknownFields.isEmpty()) {
            remarks.add(
                    "omitted fields that this version of quorate does not know: " + String.join(", ", unknownFields));
        }
        return remarks;
    }

    /** Hides the data of a secret, and its annotations: {@code kubectl apply} and other tools copy the data there. */
    public KubeObject masked() {
        if (!isSecret()) {
            return this;
        }
        return changed(copy -> Stream.of("/data", "/stringData", "/metadata/annotations")
                .map(copy::at)
                .forEach(KubeObject::mask));
    }

    private static void mask(JsonNode values) {
        if (values instanceof ObjectNode fields) {
            fields.properties().stream()
                    .filter(field -> !field.getKey().startsWith("kubernetes.io/service-account."))
                    .forEach(field -> field.setValue(fields.textNode("***")));
        }
    }

    /** Without the record of which client set which field, which kubectl also leaves out by default. */
    public KubeObject withoutManagedFields() {
        return withMetadata(metadata -> metadata.remove("managedFields"));
    }

    /** Without the two fields that make {@code kubectl apply} fail if the object has changed or was created again. */
    public KubeObject withoutIdentity() {
        return withMetadata(metadata -> metadata.remove(List.of("uid", "resourceVersion")));
    }

    /** Without what the API server sets, so that {@code kubectl apply} can create the object or reset it. */
    public KubeObject forApply() {
        return withoutIdentity()
                .withMetadata(metadata -> metadata.remove(SET_BY_SERVER))
                .changed(copy -> {
                    copy.remove("status");
                    if (description().equals("batch/v1 Job")
                            && !copy.at("/spec/manualSelector").asBoolean()) {
                        removeGeneratedSelector(copy);
                    }
                });
    }

    /** The selector and the labels of a Job contain its UID, and the API server rejects those of another Job. */
    private static void removeGeneratedSelector(ObjectNode job) {
        if (job.path("spec") instanceof ObjectNode spec) {
            spec.remove("selector");
        }
        for (String path : List.of("/metadata/labels", "/spec/template/metadata/labels")) {
            if (job.at(path) instanceof ObjectNode labels) {
                labels.remove(List.of("controller-uid", "batch.kubernetes.io/controller-uid"));
            }
        }
    }

    /** The resource version is not stored: it is the revision at which the key was last changed. */
    KubeObject atRevision(long revision) {
        return withMetadata(metadata -> metadata.put("resourceVersion", Long.toString(revision)));
    }

    /** Whether its stored bytes are readable and may be shown. */
    boolean isOpenText() {
        return encoding == Encoding.JSON && !isSecret();
    }

    private boolean isSecret() {
        return content.path("kind").asText().equals("Secret");
    }

    private KubeObject withMetadata(Consumer<ObjectNode> change) {
        return changed(copy -> {
            if (copy.path("metadata") instanceof ObjectNode metadata) {
                change.accept(metadata);
            }
        });
    }

    private KubeObject changed(Consumer<ObjectNode> change) {
        ObjectNode copy = content.deepCopy();
        change.accept(copy);
        return new KubeObject(copy, encoding, unknownFields);
    }
}
