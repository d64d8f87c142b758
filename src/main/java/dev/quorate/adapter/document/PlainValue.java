package dev.quorate.adapter.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A JSON or YAML document, or a part of one. Asking for a part that is missing or has another type gives an empty result, so
 * calls can be chained: {@code server.get("public_net").get("ipv4").text("ip")}.
 *
 * @param content a {@link Map} or a {@link List} of further content, or a {@link String}. Numbers and booleans are strings, as
 *     they are written in the file. Anything else stands for no value.
 */
public record PlainValue(Object content) {

    /** The content of a missing field and of JSON's {@code null}. */
    static final Object NOTHING = Optional.empty();

    public boolean exists() {
        return isMapping() || isList() || isText();
    }

    public boolean isMapping() {
        return content instanceof Map;
    }

    public boolean isList() {
        return content instanceof List;
    }

    public boolean isText() {
        return content instanceof String;
    }

    public boolean has(String name) {
        return content instanceof Map<?, ?> fields && fields.containsKey(name);
    }

    public PlainValue get(String name) {
        Object field = content instanceof Map<?, ?> fields ? fields.get(name) : null;
        return new PlainValue(field == null ? NOTHING : field);
    }

    /** The fields of a mapping, in the order of the file. */
    public Map<String, PlainValue> fields() {
        Map<String, PlainValue> fields = new LinkedHashMap<>();
        if (content instanceof Map<?, ?> mapping) {
            mapping.forEach((name, field) -> fields.put(name.toString(), new PlainValue(field)));
        }
        return fields;
    }

    /** The fields of a mapping whose values are text, in the order of the file. */
    public Map<String, String> textFields() {
        Map<String, String> texts = new LinkedHashMap<>();
        fields().forEach((name, field) -> {
            if (field.isText()) {
                texts.put(name, field.text());
            }
        });
        return texts;
    }

    public List<PlainValue> items() {
        return content instanceof List<?> items
                ? items.stream().map(PlainValue::new).toList()
                : List.of();
    }

    /** The items of a list, or the values of a mapping. */
    public List<PlainValue> children() {
        return isList() ? items() : List.copyOf(fields().values());
    }

    public String text() {
        return content instanceof String text ? text : "";
    }

    public String text(String name) {
        return get(name).text();
    }

    /** The items of a list as text. A single text that is not empty counts as a list of one. */
    public List<String> texts() {
        return text().isEmpty() ? items().stream().map(PlainValue::toString).toList() : List.of(text());
    }

    @Override
    public String toString() {
        return content.toString();
    }
}
