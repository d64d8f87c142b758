package dev.quorate.model.spec.source;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.model.spec.file.PlainYaml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads JSON of other tools. */
final class JsonText {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonText() {}

    static boolean looksLike(String text) {
        String start = text.stripLeading();
        return start.startsWith("{") || start.startsWith("[") && start.matches("(?s)\\[\\s*[{\\]\"\\[].*");
    }

    /** The values in {@code text}, one after the other; empty if it is not JSON. */
    static Optional<List<JsonNode>> values(String text) {
        List<JsonNode> values = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(text)) {
            while (parser.nextToken() != null) {
                JsonNode value = parser.readValueAsTree();
                values.add(value);
            }
            return Optional.of(values);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Converts YAML to the same values as JSON. */
    static JsonNode ofYaml(String text) {
        return JSON.valueToTree(PlainYaml.value("the list of servers", text));
    }
}
