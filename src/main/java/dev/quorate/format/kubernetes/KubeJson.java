package dev.quorate.format.kubernetes;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.adapter.etcd.Bytes;
import dev.quorate.kernel.output.MappedRows;
import dev.quorate.kernel.output.Tree;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads objects that are stored as JSON, as custom resources and their definitions are. */
final class KubeJson {
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private KubeJson() {}

    static Optional<JsonNode> parse(Bytes text) {
        try {
            return Optional.of(JSON.readTree(text.text())).filter(node -> !node.isMissingNode());
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Empty unless {@code text} is a JSON object with an API version and a kind. */
    static Optional<KubeValue> decode(Bytes text) {
        return parse(text)
                .filter(node ->
                        node.path("apiVersion").isTextual() && node.path("kind").isTextual())
                .map(node -> new KubeObject((ObjectNode) node, KubeObject.Encoding.JSON, List.of()));
    }

    /** Whether {@link #decode} finds an object. Most other values are not parsed. */
    static boolean isObject(Bytes text) {
        return text.startsWith(Bytes.of("{"))
                && text.text().contains("\"apiVersion\"")
                && decode(text).isPresent();
    }

    /** The same data, with fields sorted by name as kubectl shows them. */
    static Tree sorted(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT ->
                new Tree.Fields(new MappedRows<>(
                        node.propertyStream().sorted(Map.Entry.comparingByKey()).toList(),
                        field -> Map.entry(field.getKey(), sorted(field.getValue()))));
            case ARRAY -> Tree.array(new MappedRows<>(node, KubeJson::sorted));
            case NUMBER -> new Tree.Number(node.numberValue());
            case BOOLEAN -> Tree.of(node.booleanValue());
            case STRING, BINARY, POJO -> Tree.of(node.asText());
            case NULL, MISSING -> new Tree.Null();
        };
    }
}
