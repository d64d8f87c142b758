package dev.quorate.model.spec.file;

import dev.quorate.base.failure.OperatorException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Makes the text of a cluster file have other settings, and changes only the lines that must change. The result is read again. If it is
 * wrong, as when an alias has lost its anchor, the aliases are replaced by their values. A file that cannot be edited even then is
 * written without its comments.
 */
final class SettingsEditor {

    private record Edit(int from, int to, String replacement) {}

    private final String text;
    private final FileSettings present;
    private final FileSettings wanted;
    private final boolean expandsAliases;
    private final List<Edit> edits = new ArrayList<>();

    private SettingsEditor(String text, FileSettings wanted, boolean expandsAliases) {
        this.expandsAliases = expandsAliases;
        this.text = text.lines().map(line -> line + "\n").collect(Collectors.joining());
        this.present = FileSettings.of(text);
        this.wanted = wanted;
    }

    static String edit(String text, FileSettings wanted) {
        var editor = new SettingsEditor(text, wanted, false);
        return editor.present.equals(wanted)
                ? text
                : editor.inPlace()
                        .or(() -> new SettingsEditor(text, wanted, true).inPlace())
                        .orElseGet(() -> editor.content(SettingPath.ROOT));
    }

    /** The member keeps its place and its comments. */
    static String rename(String text, String name, String newName) {
        Node scalar = YamlNodes.compose(text, new Reading()).flatMap(root -> value(root, "members")).stream()
                .flatMap(members -> ((SequenceNode) members).getValue().stream())
                .flatMap(member -> value(member, "name").stream())
                .filter(found -> text(found).equals(Optional.of(name)))
                .findFirst()
                .orElseThrow();
        return text.substring(
                        0, text.offsetByCodePoints(0, scalar.getStartMark().getIndex()))
                + YamlWriter.of(newName)
                + text.substring(text.offsetByCodePoints(0, scalar.getEndMark().getIndex()));
    }

    private boolean isWanted(String result) {
        try {
            return FileSettings.of(result).equals(wanted);
        } catch (OperatorException _) {
            return false;
        }
    }

    private Optional<String> inPlace() {
        YamlNodes.compose(text, new Reading())
                .filter(SettingsEditor::isBlock)
                .ifPresent(root -> editSection(SettingPath.ROOT, root));
        edits.sort(Comparator.comparingInt(Edit::from));
        var result = new StringBuilder();
        int done = 0;
        for (Edit edit : edits) {
            if (edit.from() < done || edit.to() < edit.from()) {
                return Optional.empty();
            }
            result.append(text, done, edit.from()).append(edit.replacement());
            done = edit.to();
        }
        return Optional.of(result + text.substring(done)).filter(this::isWanted);
    }

    private void editSection(SettingPath section, Node node) {
        List<SettingPath> missing = new ArrayList<>(wanted.children(section));
        // A section with an anchor begins there, and not at its first key.
        Node first = node instanceof MappingNode mapping
                ? mapping.getValue().getFirst().getKeyNode()
                : node;
        int indent = first.getStartMark().getColumn();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                SettingPath path = section.child(text(entry.getKeyNode()).orElse(""));
                missing.remove(path);
                editEntry(path, entry.getKeyNode(), entry.getValueNode(), indent);
            }
        } else if (node instanceof SequenceNode members) {
            for (Node member : members.getValue()) {
                SettingPath path = section.child(
                        value(member, "name").flatMap(SettingsEditor::text).orElse(""));
                missing.remove(path);
                editEntry(path, member, member, indent);
            }
        }
        int end = startOfLine(lastLine(node) + 1);
        missing.forEach(path -> edits.add(new Edit(end, end, block(path).indent(indent))));
    }

    private void editEntry(SettingPath path, Node start, Node value, int indent) {
        // An alias has the position of its anchor, which is earlier.
        boolean alias = value.getStartMark().getIndex() < start.getStartMark().getIndex();
        if (present.below(path).equals(wanted.below(path)) && !(expandsAliases && (alias || isBlock(value)))) {
            return;
        }
        boolean removed = wanted.below(path).values().isEmpty();
        boolean section = !wanted.children(path).isEmpty();
        boolean blank = value.getStartMark().getIndex() == value.getEndMark().getIndex();
        int first = start.getStartMark().getLine();
        if (!alias && isBlock(value) && section && !losesDash(path)) {
            editSection(path, value);
        } else if (blank && section) {
            edits.add(new Edit(
                    startOfLine(first + 1),
                    startOfLine(first + 1),
                    content(path).indent(indent + 2)));
        } else if (alias || removed || blank || isBlock(value)) {
            int end = startOfLine(Math.max(first, lastLine(value)) + 1);
            edits.add(
                    new Edit(startOfLine(first), end, removed ? "" : block(path).indent(indent)));
        } else {
            edits.add(new Edit(offset(value.getStartMark()), offset(value.getEndMark()), inline(path)));
        }
    }

    /** The first setting of a member shares its line with the dash. */
    private boolean losesDash(SettingPath path) {
        return path.parent().equals(SettingPath.MEMBERS)
                && wanted.below(present.children(path).getFirst()).values().isEmpty();
    }

    private static boolean isBlock(Node node) {
        return node instanceof CollectionNode<?> collection && collection.getFlowStyle() != FlowStyle.FLOW;
    }

    private int offset(Mark mark) {
        return text.offsetByCodePoints(0, mark.getIndex());
    }

    private int startOfLine(int number) {
        return text.lines().limit(number).mapToInt(line -> line.length() + 1).sum();
    }

    private String content(SettingPath section) {
        return wanted.children(section).stream().map(this::block).collect(Collectors.joining());
    }

    private String block(SettingPath path) {
        if (path.parent().equals(SettingPath.MEMBERS)) {
            return "- " + content(path).indent(2).stripLeading();
        }
        return wanted.children(path).isEmpty()
                ? key(path) + " " + wanted.get(path) + "\n"
                : key(path) + "\n" + content(path).indent(2);
    }

    private String inline(SettingPath path) {
        List<SettingPath> children = wanted.children(path);
        if (children.isEmpty()) {
            return wanted.get(path);
        }
        if (path.equals(SettingPath.MEMBERS)) {
            return children.stream().map(this::inline).collect(Collectors.joining(", ", "[", "]"));
        }
        return children.stream()
                .map(child -> key(child) + " " + inline(child))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String key(SettingPath path) {
        return YamlWriter.of(path.keys().getLast()) + ":";
    }

    private static Optional<Node> value(Node node, String key) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                if (text(entry.getKeyNode()).equals(Optional.of(key))) {
                    return Optional.of(entry.getValueNode());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> text(Node node) {
        return node instanceof ScalarNode scalar ? Optional.of(scalar.getValue()) : Optional.empty();
    }

    /** The last line with content of {@code node}. Its end mark can be after comments and empty lines that follow. */
    private static int lastLine(Node node) {
        return switch (node) {
            case MappingNode mapping
            when !mapping.getValue().isEmpty() && mapping.getFlowStyle() != FlowStyle.FLOW ->
                Math.max(
                        mapping.getValue().getLast().getKeyNode().getStartMark().getLine(),
                        lastLine(mapping.getValue().getLast().getValueNode()));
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
}
