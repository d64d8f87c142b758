package dev.quorate.model.spec.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.file.PlainYaml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads JSON of other tools. */
final class JsonText {

    /** A token takes many times its length in memory. */
    private static final int MOST_TOKENS = 2_000_000;

    private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(MOST_TOKENS).build())
            .build());

    private static final Pattern ARRAY = Pattern.compile("\\[\\s*+[{\\]\"\\[]");

    private JsonText() {}

    static boolean looksLike(String text) {
        String start = text.stripLeading();
        return start.startsWith("{") || ARRAY.matcher(start).lookingAt();
    }

    /**
     * The values in {@code text}, one after the other.
     *
     * @param refusal makes the error from its place and cause, if the text is not JSON
     */
    static List<JsonNode> values(String text, Function<String, OperatorException> refusal) {
        List<JsonNode> values = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(text)) {
            try {
                while (parser.nextToken() != null) {
                    JsonNode value = parser.readValueAsTree();
                    values.add(value);
                }
            } catch (JsonProcessingException e) {
                JsonLocation place = parser.currentLocation();
                throw refusal.apply("line " + place.getLineNr() + ", column " + place.getColumnNr() + ": " + cause(e));
            }
        } catch (IOException e) {
            throw refusal.apply(String.valueOf(e.getMessage()));
        }
        return values;
    }

    /** The message of {@code failure} without the names of the parser's settings. */
    private static String cause(JsonProcessingException failure) {
        return failure.getOriginalMessage()
                .replaceFirst(
                        "(?s), from `.*?`| \\(start marker.*| \\(for .*|: enable `.*| \\(not recognized as.*", "");
    }

    /** Converts YAML to the same values as JSON. */
    static JsonNode ofYaml(String text) {
        return JSON.valueToTree(PlainYaml.value("the list of servers", text));
    }
}
