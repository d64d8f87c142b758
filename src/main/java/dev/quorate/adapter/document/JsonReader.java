package dev.quorate.adapter.document;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.quorate.base.failure.OperatorException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Reads JSON that other tools have written. If a key is listed twice, its last value counts, as in Go. */
public final class JsonReader {

    /** A token takes many times its length in memory. */
    private static final int MAX_TOKENS = 2_000_000;

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
            .build();

    private static final Pattern ARRAY = Pattern.compile("\\[\\s*+[{\\]\"\\[]");

    /**
     * Where and why a text could not be read.
     *
     * @param message the message of the parser
     * @param overLimit whether the text exceeds a limit of the parser, and so may be valid JSON
     */
    public record Fault(int line, int column, String message, boolean overLimit) {

        /** The position and the message, without the names of the parser's settings. */
        public String description() {
            return "line " + line + ", column " + column + ": "
                    + message.replaceFirst(
                            "(?s), from `.*?`| \\(start marker.*| \\(for .*|: enable `.*| \\(not recognized as.*", "");
        }
    }

    private final JsonParser parser;
    private final boolean singleObject;
    private final Consumer<String> duplicates;

    private JsonReader(JsonParser parser, boolean singleObject, Consumer<String> duplicates) {
        this.parser = parser;
        this.singleObject = singleObject;
        this.duplicates = duplicates;
    }

    public static boolean looksLike(String text) {
        String start = text.stripLeading();
        return start.startsWith("{") || ARRAY.matcher(start).lookingAt();
    }

    /** Reads all values in {@code text}, one after the other. */
    public static List<PlainValue> values(String text, Function<Fault, OperatorException> refusal) {
        return read(JSON, text, refusal, parser -> {
            JsonReader reader = new JsonReader(parser, false, _ -> {});
            List<PlainValue> values = new ArrayList<>();
            while (parser.nextToken() != null) {
                values.add(new PlainValue(reader.value()));
            }
            return values;
        });
    }

    /**
     * Reads the object at the start of a small file and ignores what follows it. {@code null} is read as text.
     *
     * @param duplicates receives a message for each key that is listed twice
     */
    public static PlainValue object(
            String text, Consumer<String> duplicates, Function<Fault, OperatorException> refusal) {
        return read(new JsonFactory(), text, refusal, parser -> {
            parser.nextToken();
            return new PlainValue(new JsonReader(parser, true, duplicates).fields());
        });
    }

    private interface Parsing<T> {
        T read(JsonParser parser) throws IOException;
    }

    private static <T> T read(
            JsonFactory factory, String text, Function<Fault, OperatorException> refusal, Parsing<T> parsing) {
        try (JsonParser parser = factory.createParser(text)) {
            try {
                return parsing.read(parser);
            } catch (JsonProcessingException e) {
                JsonLocation at = parser.currentLocation();
                throw refusal.apply(
                        new Fault(at.getLineNr(), at.getColumnNr(), e.getOriginalMessage(), e.getLocation() == null));
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot read from memory", e);
        }
    }

    private Object value() throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> fields();
            case START_ARRAY -> items();
            case VALUE_NULL -> singleObject ? "null" : PlainValue.NOTHING;
            default -> parser.getText();
        };
    }

    private Map<String, Object> fields() throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (nextField()) {
            String name = parser.currentName();
            int line = parser.currentLocation().getLineNr();
            parser.nextToken();
            Object value = value();
            Object before = fields.put(name, value);
            if (before != null && singleObject) {
                duplicates.accept("line " + line + ": duplicate key \"" + name + "\"; \"" + value + "\" is used and \""
                        + before + "\" is ignored");
            }
        }
        return fields;
    }

    /** The two calls of the parser differ only in how they word the error for a missing value. */
    private boolean nextField() throws IOException {
        return singleObject ? parser.nextToken() == JsonToken.FIELD_NAME : parser.nextFieldName() != null;
    }

    private List<Object> items() throws IOException {
        List<Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value());
        }
        return items;
    }
}
