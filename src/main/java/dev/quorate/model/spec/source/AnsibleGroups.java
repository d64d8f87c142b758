package dev.quorate.model.spec.source;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The groups of an Ansible inventory. A group's variables also apply to its child groups and to the hosts in all of them. */
final class AnsibleGroups {

    static final String ALL = "all";

    private static final int MAX_HOSTS = 50_000;
    private static final int DEEPEST = 100;

    /** {@code host:22} or {@code [fd00::1]:22}. The colons of a range and of a bare IPv6 address begin no port. */
    private static final Pattern WITH_PORT = Pattern.compile(
            "(?:\\[([0-9A-Fa-f.]*+:[0-9A-Fa-f.]*+:[0-9A-Fa-f:.]*+)]|((?:[^:\\[]++|\\[[^\\]]*+])++)):(\\d++)");

    /** A group as written in the inventory. */
    private static final class Group {
        private final Set<String> hosts = new LinkedHashSet<>();
        private final Set<String> children = new LinkedHashSet<>();
        private final Set<String> parents = new LinkedHashSet<>();
        private final Map<String, String> variables = new LinkedHashMap<>();
    }

    /** A host with the groups that list it, and its own variables. */
    private record Host(Set<String> groups, Map<String, String> variables) {}

    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, Integer> depths = new HashMap<>();
    private final Map<Set<String>, Map<String, String>> inherited = new HashMap<>();
    private final List<String> mistakes = new ArrayList<>();
    private int listed;

    void declare(String group) {
        group(group);
    }

    /** Adds the hosts that {@code pattern} expands to. As in Ansible, its port counts only where a host is first listed. */
    void host(String group, String pattern, Map<String, String> variables) {
        Matcher port = WITH_PORT.matcher(pattern);
        boolean hasPort = port.matches();
        Optional<List<String>> names = HostRange.expand(hasPort ? port.group(port.group(1) == null ? 2 : 1) : pattern);
        if (names.isEmpty()) {
            mistakes.add("the range " + ValidMembers.shortened(pattern) + " was skipped because it has too many hosts");
        }
        for (String name : names.orElse(List.of())) {
            Map<String, String> own = new LinkedHashMap<>();
            if (hasPort && !hosts.containsKey(name)) {
                own.put("ansible_port", port.group(3));
            }
            own.putAll(variables);
            literal(group, name, own);
        }
    }

    /** Adds one host. Its name is taken literally, not as a pattern. */
    void literal(String group, String name, Map<String, String> variables) {
        if (++listed > MAX_HOSTS) {
            throw tooLarge(String.format(Locale.ROOT, "lists more than %,d hosts", MAX_HOSTS), group);
        }
        group(group).hosts.add(name);
        Host host = hosts.computeIfAbsent(name, _ -> new Host(new LinkedHashSet<>(), new LinkedHashMap<>()));
        host.groups().add(group);
        host.variables().putAll(variables);
    }

    private static OperatorException tooLarge(String what, String group) {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "the inventory is too large at group " + ValidMembers.shortened(group) + ": it " + what,
                "import only the part that lists the hosts of this cluster");
    }

    void child(String group, String child) {
        group(group).children.add(child);
        group(child).parents.add(group);
    }

    void variable(String group, String name, String value) {
        group(group).variables.put(name, value);
    }

    void mistake(String text) {
        mistakes.add(text);
    }

    private Group group(String name) {
        return groups.computeIfAbsent(name, any -> new Group());
    }

    boolean has(String group) {
        return groups.containsKey(group);
    }

    Set<String> names() {
        return groups.keySet();
    }

    List<String> mistakes() {
        return mistakes;
    }

    /** The hosts of {@code name} and the groups below it, each with all its variables. */
    Map<String, Map<String, String>> hostsOf(String name) {
        Set<String> wanted = name.equals(ALL) ? groups.keySet() : reached(Set.of(name), group -> group.children);
        Map<String, Map<String, String>> found = new LinkedHashMap<>();
        for (String group : List.copyOf(wanted)) {
            group(group).hosts.forEach(host -> found.computeIfAbsent(host, this::variablesOf));
        }
        return found;
    }

    /** {@code first}, and all groups that {@code next} leads to from them. */
    private Set<String> reached(Set<String> first, Function<Group, Set<String>> next) {
        Set<String> reached = new LinkedHashSet<>(first);
        Deque<String> open = new ArrayDeque<>(first);
        while (!open.isEmpty()) {
            next.apply(group(open.poll())).stream().filter(reached::add).forEach(open::add);
        }
        return reached;
    }

    private Map<String, String> variablesOf(String name) {
        Host host = Objects.requireNonNull(hosts.get(name));
        Map<String, String> variables =
                new LinkedHashMap<>(inherited.computeIfAbsent(host.groups(), this::inheritedFrom));
        variables.putAll(host.variables());
        return variables;
    }

    /**
     * Later values override earlier ones, in Ansible's order: outer groups first, then by priority, then by name. Only the
     * variables that an import can use are kept, because each host gets a copy.
     */
    private Map<String, String> inheritedFrom(Set<String> own) {
        Map<String, String> variables = new LinkedHashMap<>();
        Stream<String> holding = reached(own, group -> group.parents).stream()
                .filter(group -> !group.equals(ALL))
                .sorted(Comparator.<String>comparingInt(group -> depth(group, 0))
                        .thenComparingInt(this::priority)
                        .thenComparing(Comparator.naturalOrder()));
        Stream.concat(Stream.of(ALL), holding).forEach(name -> {
            for (String variable : AnsibleInventory.VARIABLES) {
                Optional.ofNullable(group(name).variables.get(variable))
                        .ifPresent(value -> variables.put(variable, value));
            }
        });
        return variables;
    }

    private int priority(String name) {
        String priority = group(name).variables.getOrDefault("ansible_group_priority", "");
        return priority.matches("-?\\d{1,9}") ? Integer.parseInt(priority) : 1;
    }

    /** The number of group levels above {@code name}, without {@code all}. A group that contains itself counts once. */
    private int depth(String name, int below) {
        Integer known = depths.putIfAbsent(name, 0);
        if (known != null) {
            return known;
        }
        if (below > DEEPEST) {
            throw tooLarge("nests groups more than " + DEEPEST + " levels deep", name);
        }
        int depth = 0;
        for (String parent : group(name).parents) {
            depth = parent.equals(ALL) ? depth : Math.max(depth, 1 + depth(parent, below + 1));
        }
        depths.put(name, depth);
        return depth;
    }
}
