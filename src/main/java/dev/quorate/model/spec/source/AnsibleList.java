package dev.quorate.model.spec.source;

import dev.quorate.adapter.document.PlainValue;

/** Reads the output of {@code ansible-inventory --list}: groups by name, and the variables of each host below {@code _meta}. */
final class AnsibleList {

    private static final String META = "_meta";

    private final AnsibleGroups groups = new AnsibleGroups();
    private final PlainValue variables;

    private AnsibleList(PlainValue root) {
        this.variables = root.get(META).get("hostvars");
    }

    static boolean isOne(PlainValue root) {
        return root.isMapping()
                && (root.get(META).has("hostvars") || root.children().stream().anyMatch(AnsibleList::isGroup));
    }

    private static boolean isGroup(PlainValue value) {
        return value.get("hosts").isList() || value.get("children").isList();
    }

    static AnsibleGroups parse(PlainValue root) {
        AnsibleList list = new AnsibleList(root);
        root.fields().entrySet().stream()
                .filter(entry -> !entry.getKey().equals(META))
                .forEach(entry -> list.group(entry.getKey(), entry.getValue()));
        return list.groups;
    }

    private void group(String name, PlainValue group) {
        groups.declare(name);
        PlainValue hosts = group.isList() ? group : group.get("hosts");
        hosts.children()
                .forEach(host -> groups.literal(
                        name, host.text(), variables.get(host.text()).textFields()));
        group.get("children").children().forEach(child -> groups.child(name, child.text()));
        group.get("vars").textFields().forEach((variable, value) -> groups.variable(name, variable, value));
    }
}
