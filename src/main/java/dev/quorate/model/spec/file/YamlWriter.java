package dev.quorate.model.spec.file;

import dev.quorate.kernel.output.YamlText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes values so that YAML reads the same text back. */
final class YamlWriter {

    private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");

    private YamlWriter() {}

    /** Numbers are not quoted, because each setting of a cluster file determines whether it is text. */
    static String of(String text) {
        return NUMBER.matcher(text).matches() ? text : YamlText.word(text);
    }

    /** {@code [one, two]}. */
    static String of(List<String> texts) {
        return texts.stream().map(YamlWriter::of).collect(Collectors.joining(", ", "[", "]"));
    }

    /** <code>{client: 2379, peer: 2380}</code>; the values must already be YAML. */
    static String of(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + ": " + field.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
