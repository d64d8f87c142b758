package dev.quorate.model.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the settings of a Patroni cluster in restored data differ from the present ones. Names are text from outside. */
public record PatroniChanges(PatroniConfig present, PatroniConfig restored) {

    /** Other values are not shown, because commands and connection strings can contain secrets. */
    private static final Pattern HARMLESS = Pattern.compile("true|false|on|off|-?[\\d.]{1,15}([kMGT]B|ms|s|min|h|d)?");

    /** @param values for example, {@code now 30, restored 20} */
    public record ChangedSetting(String name, String values) {}

    /** All that differ, except the pause. */
    public List<ChangedSetting> settings() {
        return compare("", present.withoutPause(), restored.withoutPause()).toList();
    }

    private static Stream<ChangedSetting> compare(String path, JsonNode now, JsonNode old) {
        if (now.equals(old)) {
            return Stream.empty();
        }
        if (!now.isObject() || !old.isObject()) {
            return Stream.of(new ChangedSetting(path, values(path, now, old)));
        }
        return Stream.concat(names(now), names(old))
                .distinct()
                .sorted()
                .flatMap(name -> compare(path.isEmpty() ? name : path + "." + name, now.path(name), old.path(name)));
    }

    private static String values(String path, JsonNode now, JsonNode old) {
        if (old.isMissingNode()) {
            return "is removed";
        }
        if (now.isMissingNode()) {
            return "comes back";
        }
        boolean shown = !path.contains("password")
                && Stream.of(now, old).map(JsonNode::asText).allMatch(HARMLESS.asMatchPredicate());
        return shown ? "now %s, restored %s".formatted(now.asText(), old.asText()) : "changes";
    }

    /** The permanent slots that the restored settings lack. Patroni drops them when it is resumed. */
    public List<String> removedSlots() {
        return names(present.slots())
                .filter(name -> !restored.slots().has(name))
                .toList();
    }

    /** The permanent slots that had another definition. Patroni drops them even while it is paused. */
    public List<String> redefinedSlots() {
        return names(present.slots())
                .filter(restored.slots()::has)
                .filter(name ->
                        !present.slots().path(name).equals(restored.slots().path(name)))
                .toList();
    }

    private static Stream<String> names(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey);
    }
}
