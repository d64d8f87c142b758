package dev.quorate.model.spec.file;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.model.spec.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** The text of a cluster file, edited in place: comments, order and formatting of everything else are kept. */
public record ClusterText(String text) {

    /** This text with one more member, after the last. */
    public ClusterText withMember(NodeSpec member) {
        SequenceNode members = members();
        List<String> lines = lines();
        if (members.getValue().isEmpty() || members.getFlowStyle() == FlowStyle.FLOW) {
            throw tooTerse();
        }
        Node last = members.getValue().getLast();
        String indent = " ".repeat(Math.max(0, members.getStartMark().getColumn()));
        List<String> added = SpecWriter.member(member)
                .lines()
                .map(line -> indent + line.substring(2))
                .toList();
        lines.addAll(lastLine(last) + 1, added);
        return joined(lines);
    }

    /**
     * This text without the member called {@code name}, and without the comments between its lines.
     *
     * @throws OperatorException if it has no such member
     */
    public ClusterText withoutMember(String name) {
        SequenceNode members = members();
        if (members.getFlowStyle() == FlowStyle.FLOW) {
            throw tooTerse();
        }
        Node member = member(name);
        List<String> lines = lines();
        lines.subList(member.getStartMark().getLine(), lastLine(member) + 1).clear();
        return joined(lines);
    }

    /**
     * This text with another address for the member called {@code name}. Its {@code host}, which is how SSH reaches the old
     * host, is removed.
     *
     * @throws OperatorException if it has no such member
     */
    public ClusterText withAddress(String name, String address) {
        Node member = member(name);
        Node old = value(member, "address").orElseThrow(ClusterText::tooTerse);
        if (!(old instanceof ScalarNode scalar)) {
            throw tooTerse();
        }
        ClusterText moved = replaced(scalar, YamlWriter.of(address)).withUrls(name, scalar.getValue(), address);
        return moved.member(name) instanceof MappingNode changed ? moved.without("host", changed) : moved;
    }

    /** This text with {@code address} instead of {@code old} in the URLs among the member's own options. */
    private ClusterText withUrls(String name, String old, String address) {
        List<Node> values = new ArrayList<>();
        if (value(member(name), "options").orElse(null) instanceof MappingNode options) {
            for (NodeTuple option : options.getValue()) {
                values.addAll(
                        option.getValueNode() instanceof SequenceNode list
                                ? list.getValue()
                                : List.of(option.getValueNode()));
            }
        }
        ClusterText changed = this;
        for (Node value : values.reversed()) {
            if (value instanceof ScalarNode urls && urls.getValue().contains(inUrl(old))) {
                changed = changed.replaced(urls, YamlWriter.of(urls.getValue().replace(inUrl(old), inUrl(address))));
            }
        }
        return changed;
    }

    private static String inUrl(String address) {
        return address.contains(":") ? "://[" + address + "]:" : "://" + address + ":";
    }

    /** This text without {@code key} of {@code member}, which must have other keys too. */
    private ClusterText without(String key, MappingNode member) {
        List<NodeTuple> entries = member.getValue();
        List<Optional<String>> keys =
                entries.stream().map(entry -> text(entry.getKeyNode())).toList();
        int index = keys.indexOf(Optional.of(key));
        if (index < 0) {
            return this;
        }
        Node value = entries.get(index).getValueNode();
        if (index == 0) {
            Mark next = entries.get(1).getKeyNode().getStartMark();
            return replaced(entries.getFirst().getKeyNode().getStartMark(), next, "");
        }
        if (member.getFlowStyle() == FlowStyle.FLOW) {
            return replaced(entries.get(index - 1).getValueNode().getEndMark(), value.getEndMark(), "");
        }
        List<String> lines = lines();
        lines.subList(value.getStartMark().getLine(), lastLine(value) + 1).clear();
        return joined(lines);
    }

    private Node member(String name) {
        return members().getValue().stream()
                .filter(member -> value(member, "name")
                        .filter(found -> text(found).equals(Optional.of(name)))
                        .isPresent())
                .findFirst()
                .orElseThrow(() -> OperatorException.of(
                        ExitCode.INVALID_INPUT, "the cluster file has no member named \"" + name + "\""));
    }

    /** Whether it sets {@code section.key}. */
    public boolean has(String section, String key) {
        return !FileSettings.of(text).get(SettingPath.of(section, key)).isEmpty();
    }

    /** This text with {@code value} at {@code section.key}. A key that is not set yet becomes the first of its section. */
    public ClusterText with(String section, String key, String value) {
        Node root = root();
        Optional<Node> block = value(root, section);
        if (block.isEmpty() || !(block.get() instanceof MappingNode mapping)) {
            return withSection(section, key, value);
        }
        return with(mapping, key, YamlWriter.of(value), mapping.getStartMark().getLine());
    }

    /** This text with another name for the member called {@code name}. */
    public ClusterText withName(String name, String newName) {
        return with((MappingNode) member(name), "name", YamlWriter.of(newName), 0);
    }

    /** This text with {@code value} for one of the own options of the member called {@code name}. */
    public ClusterText withOption(String name, String option, String value) {
        MappingNode member = (MappingNode) member(name);
        return value(member, "options").orElse(null) instanceof MappingNode options
                ? with(
                        options,
                        option,
                        YamlWriter.of(value),
                        options.getStartMark().getLine())
                : with(member, "options", YamlWriter.of(Map.of(option, YamlWriter.of(value))), lastLine(member) + 1);
    }

    /** This text with {@code value} for one of the options that all members share. */
    public ClusterText withOption(String option, String value) {
        return with((MappingNode) root(), List.of("configuration", "options", option), YamlWriter.of(value));
    }

    /** The sections of {@code path} that are missing or empty are written in braces. */
    private ClusterText with(MappingNode mapping, List<String> path, String yaml) {
        List<String> rest = path.subList(1, path.size());
        Node present = value(mapping, path.getFirst()).orElse(null);
        if (!rest.isEmpty() && present instanceof MappingNode section) {
            return with(section, rest, yaml);
        }
        String nested = yaml;
        for (String key : rest.reversed()) {
            nested = YamlWriter.of(Map.of(key, nested));
        }
        boolean empty = present != null
                && present.getStartMark().getIndex() == present.getEndMark().getIndex();
        return with(mapping, path.getFirst(), empty ? " " + nested : nested, lastLine(mapping) + 1);
    }

    /** @param line where a new key is inserted, unless {@code mapping} is in braces */
    private ClusterText with(MappingNode mapping, String key, String yaml, int line) {
        Optional<Node> old = value(mapping, key);
        if (old.isPresent()) {
            Node last = old.get() instanceof SequenceNode list && list.getFlowStyle() != FlowStyle.FLOW
                    ? list.getValue().getLast()
                    : old.get();
            return replaced(old.get().getStartMark(), last.getEndMark(), yaml);
        }
        if (mapping.getFlowStyle() == FlowStyle.FLOW) {
            return withFirst(mapping, key + ": " + yaml);
        }
        List<String> lines = lines();
        lines.add(line, " ".repeat(mapping.getStartMark().getColumn()) + key + ": " + yaml);
        return joined(lines);
    }

    /** Adds {@code entry} to a section in braces. */
    private ClusterText withFirst(MappingNode section, String entry) {
        if (section.getValue().isEmpty()) {
            return replaced(section.getStartMark(), section.getEndMark(), "{" + entry + "}");
        }
        Mark first = section.getValue().getFirst().getKeyNode().getStartMark();
        return replaced(first, first, entry + ", ");
    }

    /** Adds the key to a section that is empty or missing. */
    private ClusterText withSection(String section, String key, String value) {
        List<String> lines = lines();
        int heading = lines.indexOf(section + ":");
        if (heading < 0) {
            lines.add("");
            lines.add(section + ":");
            heading = lines.size() - 1;
        }
        lines.add(heading + 1, "  " + key + ": " + YamlWriter.of(value));
        return joined(lines);
    }

    private ClusterText replaced(ScalarNode scalar, String value) {
        return replaced(scalar.getStartMark(), scalar.getEndMark(), value);
    }

    private ClusterText replaced(Mark start, Mark end, String value) {
        int from = text.offsetByCodePoints(0, start.getIndex());
        int to = text.offsetByCodePoints(0, end.getIndex());
        return new ClusterText(text.substring(0, from) + value + text.substring(to));
    }

    private Node root() {
        Reading reading = new Reading();
        Optional<Node> root = YamlNodes.compose(text, reading);
        return root.orElseThrow(() -> OperatorException.of(
                ExitCode.INVALID_INPUT, "the cluster file cannot be read", "to see the errors, run: cluster lint"));
    }

    private SequenceNode members() {
        return value(root(), "members")
                .filter(SequenceNode.class::isInstance)
                .map(SequenceNode.class::cast)
                .orElseThrow(ClusterText::tooTerse);
    }

    private static OperatorException tooTerse() {
        return OperatorException.of(
                ExitCode.INVALID_INPUT,
                "cannot add or remove a member because the cluster file does not list the members on"
                        + " separate lines",
                "start each member with \"- name:\" on a separate line");
    }

    static Optional<Node> value(Node node, String key) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                if (text(entry.getKeyNode()).equals(Optional.of(key))) {
                    return Optional.of(entry.getValueNode());
                }
            }
        }
        return Optional.empty();
    }

    static Optional<String> text(Node node) {
        return node instanceof ScalarNode scalar ? Optional.of(scalar.getValue()) : Optional.empty();
    }

    /** The last line with content of {@code node}. Its end mark can be after comments and empty lines that follow. */
    static int lastLine(Node node) {
        return switch (node) {
            case MappingNode mapping
            when !mapping.getValue().isEmpty() && mapping.getFlowStyle() != FlowStyle.FLOW ->
                lastLine(mapping.getValue().getLast().getValueNode());
            case SequenceNode sequence
            when !sequence.getValue().isEmpty() ->
                Math.max(
                        lastLine(sequence.getValue().getLast()),
                        sequence.getFlowStyle() == FlowStyle.FLOW
                                ? sequence.getEndMark().getLine()
                                : 0);
            default ->
                node.getEndMark().getColumn() == 0
                        ? Math.max(
                                node.getStartMark().getLine(), node.getEndMark().getLine() - 1)
                        : node.getEndMark().getLine();
        };
    }

    private List<String> lines() {
        return new ArrayList<>(text.lines().toList());
    }

    private static ClusterText joined(List<String> lines) {
        return new ClusterText(String.join("\n", lines) + "\n");
    }
}
