package dev.quorate.model.nodeconfig;

import java.util.List;

/** Writes settings as flags, always as {@code --flag=value}: a boolean flag does not read its value from the next word. */
final class FlagConfiguration {

    private FlagConfiguration() {}

    static List<String> of(NodeSettings settings) {
        return settings.values().entrySet().stream()
                .map(entry -> "--" + entry.getKey().flag() + "=" + entry.getValue())
                .toList();
    }
}
