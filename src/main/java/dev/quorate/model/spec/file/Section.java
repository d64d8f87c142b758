package dev.quorate.model.spec.file;

import dev.quorate.base.failure.Nearest;
import dev.quorate.kernel.finding.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * A mapping in the file. Each key is read by its name and expected type. An invalid value is reported as a fault and its
 * default is used, so that reading can continue. {@link #close} reports the keys that were never read.
 */
final class Section {

    private static final String MERGE = "<<";

    private final Reading reading;
    private final String path;
    private final Position position;
    private final Map<String, Node> values = new LinkedHashMap<>();
    private final Map<String, Position> keys = new LinkedHashMap<>();
    private final Set<String> known = new LinkedHashSet<>();
    private boolean unusable;

    private Section(Reading reading, String path, Position position) {
        this.reading = reading;
        this.path = path;
        this.position = position;
    }

    /** The whole file. */
    static Section root(@Nullable Node node, Reading reading) {
        return of(node, "", Position.START, reading);
    }

    private static Section of(@Nullable Node node, String path, Position fallback, Reading reading) {
        Section section = new Section(reading, path, node == null ? fallback : YamlNodes.position(node));
        if (node instanceof MappingNode mapping) {
            section.take(mapping);
        } else if (node != null && !isNothing(node)) {
            section.unusable = true;
            reading.fault(
                    YamlNodes.position(node),
                    (path.isEmpty() ? "the file" : path) + " must be a mapping of settings, but it is " + kind(node),
                    "write one \"key: value\" on each line under it");
        }
        return section;
    }

    private void take(MappingNode mapping) {
        for (NodeTuple entry : mapping.getValue()) {
            Position place = YamlNodes.position(entry.getKeyNode());
            if (!(entry.getKeyNode() instanceof ScalarNode scalar)) {
                reading.fault(place, "a key must be a word", "use the form \"key: value\"");
            } else if (!scalar.getValue().equals(MERGE)) {
                take(scalar.getValue(), place, entry.getValueNode());
            }
        }
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode scalar
                    && scalar.getValue().equals(MERGE)) {
                merge(entry.getValueNode());
            }
        }
    }

    private void take(String key, Position place, Node value) {
        Position before = keys.put(key, place);
        if (before != null) {
            reading.fault(
                    place,
                    path(key) + " is already set on line " + before.line(),
                    "remove one of them; YAML would silently use the last value");
        }
        values.put(key, value);
        reading.found(path(key), place);
    }

    /** Adds the keys that are not set yet from the mapping that {@code <<} refers to. */
    private void merge(Node node) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple entry : mapping.getValue()) {
                if (entry.getKeyNode() instanceof ScalarNode scalar && !values.containsKey(scalar.getValue())) {
                    values.put(scalar.getValue(), entry.getValueNode());
                    keys.put(scalar.getValue(), YamlNodes.position(scalar));
                }
            }
        }
    }

    String path(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    /** The position of the value of {@code key}, or else of the key, or else of this section. */
    Position position(String key) {
        Node value = values.get(key);
        if (value instanceof ScalarNode scalar && !scalar.getValue().isEmpty()) {
            return YamlNodes.position(scalar);
        }
        return keys.getOrDefault(key, position);
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** Like {@link #has}, for a key that is not read otherwise. */
    boolean knows(String key) {
        return node(key) != null;
    }

    /** All keys, for a section that allows any key. */
    List<String> anyKeys() {
        known.addAll(values.keySet());
        return List.copyOf(values.keySet());
    }

    Section section(String key) {
        return of(node(key), path(key), position(key), reading);
    }

    /** The mappings of a sequence. */
    List<Section> sections(String key) {
        Node node = node(key);
        if (node == null || isNothing(node)) {
            return List.of();
        }
        if (!(node instanceof SequenceNode sequence)) {
            wrong(key, node, "a list", "start each item with \"- \" on a separate line");
            return List.of();
        }
        List<Section> sections = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            String itemPath = path(key) + "[" + sections.size() + "]";
            reading.found(itemPath, YamlNodes.position(item));
            sections.add(of(item, itemPath, position(key), reading));
        }
        return sections;
    }

    Optional<String> text(String key) {
        return scalar(key).map(ScalarNode::getValue);
    }

    /** A text that must be set. If it is missing, a fault is reported and the result is empty. */
    String required(String key, String remedy) {
        Optional<String> text = text(key).filter(value -> !value.isBlank());
        if (text.isEmpty() && scalarOrNothing(key) && !unusable) {
            fault(key, path(key) + " is missing", remedy);
        }
        return text.orElse("");
    }

    private boolean scalarOrNothing(String key) {
        Node node = values.get(key);
        return node == null || node instanceof ScalarNode;
    }

    /** The text as parsed by {@code parser}. If that fails, a fault is reported, with {@code expected} as its remedy. */
    <T> Optional<T> value(String key, Function<String, Optional<T>> parser, String expected) {
        Optional<String> text = text(key);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Optional<T> value = parser.apply(text.get());
        if (value.isEmpty()) {
            fault(key, invalid(key, text.get()), expected);
        }
        return value;
    }

    /** Like {@link #value}, for a list. Invalid items are left out. */
    <T> Optional<List<T>> values(String key, Function<String, Optional<T>> parser, String expected) {
        return texts(key).map(texts -> {
            List<T> values = new ArrayList<>();
            for (int index = 0; index < texts.size(); index++) {
                Optional<T> value = parser.apply(texts.get(index));
                value.ifPresent(values::add);
                if (value.isEmpty()) {
                    fault(key, index, invalid(key, texts.get(index)), expected);
                }
            }
            return values;
        });
    }

    private String invalid(String key, String text) {
        return "\"" + text + "\" is not a valid value for " + path(key);
    }

    /** A text or a list of texts. */
    Optional<List<String>> texts(String key) {
        Node node = node(key);
        if (node == null || isNothing(node)) {
            return Optional.empty();
        }
        if (node instanceof ScalarNode scalar) {
            return visible(path(key), scalar) ? Optional.of(List.of(scalar.getValue())) : Optional.empty();
        }
        if (!(node instanceof SequenceNode sequence)) {
            wrong(key, node, "a list", "use the form [one, two]");
            return Optional.empty();
        }
        return Optional.of(items(key, sequence));
    }

    private List<String> items(String key, SequenceNode sequence) {
        List<String> texts = new ArrayList<>();
        for (Node item : sequence.getValue()) {
            if (item instanceof ScalarNode hidden && !visible(path(key), hidden)) {
                continue;
            }
            if (item instanceof ScalarNode scalar && !scalar.getValue().isBlank()) {
                reading.found(path(key) + "[" + texts.size() + "]", YamlNodes.position(item));
                texts.add(scalar.getValue());
            } else {
                reading.fault(
                        YamlNodes.position(item), path(key) + " has an item that is not text", "remove empty items");
            }
        }
        return texts;
    }

    void fault(String key, String message, String remedy) {
        reading.fault(position(key), message, remedy);
    }

    /** Reports something about {@code key} that is not a fault. */
    void remark(String key, String message, String remedy) {
        reading.remark(position(key), message, remedy);
    }

    /** Reports a fault in the item at {@code index} of the list {@code key}. */
    void fault(String key, int index, String message, String remedy) {
        reading.fault(reading.locations().of(path(key) + "[" + index + "]"), message, remedy);
    }

    /** Reports the keys that were never read as faults. */
    void close() {
        keys.forEach((key, place) -> {
            if (!known.contains(key)) {
                reading.fault(place, "unknown setting " + path(key), suggestion(key));
            }
        });
    }

    private String suggestion(String key) {
        return Nearest.to(key.replace('_', '-'), known)
                .map(nearest -> "did you mean " + nearest + "?")
                .orElseGet(() -> "valid settings are: " + String.join(", ", known));
    }

    private @Nullable Node node(String key) {
        known.add(key);
        return values.get(key);
    }

    private Optional<ScalarNode> scalar(String key) {
        Node node = node(key);
        if (node == null || isNothing(node)) {
            return Optional.empty();
        }
        if (node instanceof ScalarNode scalar) {
            return visible(path(key), scalar) ? Optional.of(scalar) : Optional.empty();
        }
        wrong(key, node, "a single value", "use the form \"" + key + ": value\"");
        return Optional.empty();
    }

    /**
     * Whether a value has no control characters. Values are written to units, ssh_config and scripts, where such characters
     * could end a line or hide text.
     */
    private boolean visible(String name, ScalarNode scalar) {
        boolean visible = scalar.getValue().codePoints().noneMatch(Section::isHidden);
        if (!visible) {
            reading.fault(
                    YamlNodes.position(scalar),
                    name + " contains a line break or another control character",
                    "write the value on one line, using only printable characters");
        }
        return visible;
    }

    private static boolean isHidden(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR, Character.FORMAT -> true;
            default -> false;
        };
    }

    private void wrong(String key, Node node, String expected, String remedy) {
        fault(key, path(key) + " must be " + expected + ", but it is " + kind(node), remedy);
    }

    private static String kind(Node node) {
        return switch (node) {
            case MappingNode mapping -> "a mapping of settings";
            case SequenceNode sequence -> "a list";
            default -> "a single value";
        };
    }

    /** Whether a key has no value, as in {@code key:}. */
    private static boolean isNothing(Node node) {
        return node.getTag().equals(Tag.NULL);
    }
}
