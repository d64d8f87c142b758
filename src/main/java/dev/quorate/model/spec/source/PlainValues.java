package dev.quorate.model.spec.source;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads parts of other tools' files, whose types are not known in advance. */
final class PlainValues {

    private PlainValues() {}

    /** {@code value} as a mapping; empty if it is something else. */
    static Map<String, Object> mapping(Object value) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (value instanceof Map<?, ?> mapping) {
            mapping.forEach((key, field) -> {
                if (field != null) {
                    fields.put(key.toString(), field);
                }
            });
        }
        return fields;
    }

    static List<?> list(Object value) {
        return value instanceof List<?> list ? list : List.of();
    }

    /** The texts of a list; a single text is a list of one. */
    static List<String> texts(Object value) {
        if (value instanceof String text) {
            return text.isEmpty() ? List.of() : List.of(text);
        }
        return list(value).stream().map(String::valueOf).toList();
    }

    static Object field(Map<String, Object> fields, String name) {
        return fields.getOrDefault(name, "");
    }

    static String text(Map<String, Object> fields, String name) {
        return field(fields, name) instanceof String text ? text : "";
    }
}
