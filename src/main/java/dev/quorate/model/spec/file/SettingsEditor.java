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
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Makes the text of a cluster file have other settings, and changes only the lines that must change. The result is read again. If the
 * file has a form that cannot be edited in this way, such as an alias, it is written without its comments instead.
 */
final class SettingsEditor {

    private record Edit(int from, int to, String replacement) {}

    private final String text;
    private final FileSettings present;
    private final FileSettings wanted;
    private final List<Edit> edits = new ArrayList<>();

    private SettingsEditor(String text, FileSettings wanted) {
        this.text = text.lines().map(line -> line + "\n").collect(Collectors.joining());
        this.present = FileSettings.of(text);
        this.wanted = wanted;
    }

    static String edit(String text, FileSettings wanted) {
        var editor = new SettingsEditor(text, wanted);
        return editor.present.equals(wanted)
                ? text
                : editor.inPlace().filter(editor::isWanted).orElseGet(() -> editor.content(SettingPath.ROOT));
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
        return Optional.of(result + text.substring(done));
    }

    private void editSection(SettingPath section, Node node) {
        List<SettingPath> missing = new ArrayList<>(wanted.children(section));
        int indent = node.getStartMark().getColumn();
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                SettingPath path =
                        section.child(ClusterText.text(entry.getKeyNode()).orElse(""));
                missing.remove(path);
                editEntry(path, entry.getKeyNode(), entry.getValueNode(), indent);
            }
        } else if (node instanceof SequenceNode members) {
            for (Node member : members.getValue()) {
                SettingPath path = section.child(ClusterText.value(member, "name")
                        .flatMap(ClusterText::text)
                        .orElse(""));
                missing.remove(path);
                editEntry(path, member, member, indent);
            }
        }
        int end = startOfLine(ClusterText.lastLine(node) + 1);
        missing.forEach(path -> edits.add(new Edit(end, end, block(path).indent(indent))));
    }

    private void editEntry(SettingPath path, Node start, Node value, int indent) {
        if (present.below(path).equals(wanted.below(path))) {
            return;
        }
        boolean removed = wanted.below(path).values().isEmpty();
        if (isBlock(value) && !wanted.children(path).isEmpty()) {
            editSection(path, value);
        } else if (removed || isBlock(value) || present.below(path).values().isEmpty()) {
            edits.add(new Edit(
                    startOfLine(start.getStartMark().getLine()),
                    startOfLine(ClusterText.lastLine(value) + 1),
                    removed ? "" : block(path).indent(indent)));
        } else {
            edits.add(new Edit(offset(value.getStartMark()), offset(value.getEndMark()), inline(path)));
        }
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
}
