package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.time.GoDuration;
import dev.quorate.kernel.output.YamlText;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes settings as a {@code --config-file}. */
final class YamlConfiguration {

    private YamlConfiguration() {}

    static String of(NodeSettings settings, EtcdVersion version) {
        Map<String, StringBuilder> sections = new LinkedHashMap<>();
        sections.put("", new StringBuilder());
        settings.values().forEach((option, value) -> {
            Setting setting = option.keyIn(version, value).orElseThrow();
            sections.computeIfAbsent(setting.section(), name -> new StringBuilder(name + ":\n"))
                    .append(setting.section().isEmpty() ? "" : "  ")
                    .append(setting.yamlKey() + ": " + value(setting, value) + "\n");
        });
        return String.join("", sections.values());
    }

    static String value(Setting setting, String value) {
        return switch (setting.kind()) {
            case NUMBER, INTEGER, BOOLEAN -> value;
            case TEXT, GATES, SECTION -> YamlText.word(value);
            case LIST ->
                Arrays.stream(value.split(","))
                        .map(word -> YamlText.word(word.strip()))
                        .collect(Collectors.joining(", ", "[", "]"));
            case DURATION -> Long.toString(GoDuration.parse(value).orElseThrow().toNanos());
        };
    }
}
