package dev.quorate.model.spec.source;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the output of {@code ansible-inventory --list}: groups by name, and the variables of each host below {@code _meta}. */
final class AnsibleList {

    private static final String META = "_meta";

    private final AnsibleGroups groups = new AnsibleGroups();
    private final JsonNode variables;

    private AnsibleList(JsonNode root) {
        this.variables = root.path(META).path("hostvars");
    }

    static boolean isOne(JsonNode root) {
        return root.isObject()
                && (root.path(META).has("hostvars") || root.valueStream().anyMatch(AnsibleList::isGroup));
    }

    private static boolean isGroup(JsonNode value) {
        return value.path("hosts").isArray() || value.path("children").isArray();
    }

    static AnsibleGroups parse(JsonNode root) {
        AnsibleList list = new AnsibleList(root);
        root.properties().stream()
                .filter(entry -> !entry.getKey().equals(META))
                .forEach(entry -> list.group(entry.getKey(), entry.getValue()));
        return list.groups;
    }

    private void group(String name, JsonNode group) {
        groups.declare(name);
        JsonNode hosts = group.isArray() ? group : group.path("hosts");
        hosts.forEach(host -> groups.literal(name, host.asText(""), texts(variables.path(host.asText("")))));
        group.path("children").forEach(child -> groups.child(name, child.asText("")));
        texts(group.path("vars")).forEach((variable, value) -> groups.variable(name, variable, value));
    }

    private static Map<String, String> texts(JsonNode fields) {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.properties().forEach(field -> {
            if (field.getValue().isValueNode() && !field.getValue().isNull()) {
                texts.put(field.getKey(), field.getValue().asText());
            }
        });
        return texts;
    }
}
