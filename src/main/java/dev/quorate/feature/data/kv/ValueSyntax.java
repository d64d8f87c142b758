package dev.quorate.feature.data.kv;

import dev.quorate.model.spec.file.PlainYaml;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The syntax that a value must still have after {@code edit}. */
enum ValueSyntax {
    JSON,
    YAML;

    /** Much text is valid YAML by chance, so without a file extension it takes several lines of the form {@code name: value}. */
    private static final Pattern YAML_FIELD = Pattern.compile("(?m)^ *+[\\w.-]++:( |$)");

    /** Empty for other text, and for a value that is already invalid, such as a template. An empty value is that of a new key. */
    static Optional<ValueSyntax> of(String key, String value) {
        String name = key.toLowerCase(Locale.ROOT);
        boolean yamlName = name.endsWith(".yaml") || name.endsWith(".yml");
        if (JsonValue.of(value).isPresent() || (value.isEmpty() && name.endsWith(".json"))) {
            return Optional.of(JSON);
        }
        boolean yaml = yamlName || YAML_FIELD.matcher(value).results().limit(2).count() == 2;
        return yaml && YAML.fault(value).isEmpty() ? Optional.of(YAML) : Optional.empty();
    }

    /** Why {@code text} does not have this syntax. */
    Optional<String> fault(String text) {
        return switch (this) {
            case JSON -> JsonValue.fault(text);
            case YAML -> PlainYaml.syntaxError(text);
        };
    }
}
