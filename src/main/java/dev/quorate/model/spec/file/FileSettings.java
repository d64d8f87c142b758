package dev.quorate.model.spec.file;

import dev.quorate.adapter.document.PlainValue;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a cluster file says, without its comments and its layout. Two files can be compared and merged in this form.
 *
 * @param values as YAML on one line, in the order of the file
 */
public record FileSettings(Map<SettingPath, String> values) {

    /** The sections that have an effect even if they are empty. */
    private static final Pattern SIGNIFICANT =
            Pattern.compile("profile|certificates/peer-authority|members/[^/]+/service");

    /** The value of such a section. A setting in the section takes its place. */
    static final String EMPTY_SECTION = "{}";

    /** Without a value, it means the limit of systemd, which is not its default. */
    private static final String OPEN_FILES = "open-files";

    public FileSettings {
        Map<SettingPath, String> copy = new LinkedHashMap<>(values);
        values.keySet().stream()
                .filter(path -> path.keys().size() > 1)
                .forEach(path -> copy.remove(path.parent(), EMPTY_SECTION));
        values = Collections.unmodifiableMap(copy);
    }

    /** @throws OperatorException if {@code text} is not a YAML mapping */
    static FileSettings of(String text) {
        Map<SettingPath, String> values = new LinkedHashMap<>();
        collect(SettingPath.ROOT, PlainYaml.mapping("the cluster file", text), values);
        return new FileSettings(values);
    }

    private static void collect(SettingPath path, PlainValue value, Map<SettingPath, String> values) {
        if (SIGNIFICANT.matcher(String.join("/", path.keys())).matches()
                && value.fields().isEmpty()) {
            values.put(path, EMPTY_SECTION);
        } else if (value.isMapping()) {
            value.fields().forEach((key, field) -> collect(path.child(key), field, values));
        } else if (path.equals(SettingPath.MEMBERS)) {
            value.items().forEach(member -> collect(path.child(member.text("name")), member, values));
        } else if (value.isList()) {
            values.put(path, YamlWriter.of(value.texts()));
        } else if (value.text().isEmpty() && path.keys().getLast().equals(OPEN_FILES)) {
            values.put(path, "null");
        } else if (!value.text().isEmpty() || path.isOption()) {
            values.put(path, scalar(value.text()));
        }
    }

    static String scalar(String text) {
        return text.matches("true|false") ? text : YamlWriter.of(text);
    }

    /** Empty text if the setting is not in the file. */
    public String get(SettingPath path) {
        return values.getOrDefault(path, "");
    }

    /** The settings that {@code other} adds, removes or gives another value. */
    public List<SettingPath> differences(FileSettings other) {
        return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
                .distinct()
                .filter(path -> !get(path).equals(other.get(path)))
                .toList();
    }

    /** These settings, with {@code paths} as they are in {@code source}. A member that loses its name loses all its settings. */
    public FileSettings with(Collection<SettingPath> paths, FileSettings source) {
        Map<SettingPath, String> all = new LinkedHashMap<>(values);
        paths.forEach(path -> all.put(path, source.get(path)));
        all.values().removeIf(String::isEmpty);
        return new FileSettings(all)
                .only(path -> !path.startsWith(SettingPath.MEMBERS)
                        || all.containsKey(
                                SettingPath.MEMBERS.child(path.keys().get(1)).child("name")));
    }

    FileSettings with(SettingPath path, String value) {
        return with(List.of(path), new FileSettings(Map.of(path, value)));
    }

    FileSettings only(Predicate<SettingPath> kept) {
        Map<SettingPath, String> some = new LinkedHashMap<>(values);
        some.keySet().removeIf(kept.negate());
        return new FileSettings(some);
    }

    FileSettings below(SettingPath section) {
        return only(path -> path.startsWith(section));
    }

    /** The settings and sections that are directly in {@code section}. */
    List<SettingPath> children(SettingPath section) {
        return values.keySet().stream()
                .filter(path -> path.startsWith(section) && !path.equals(section))
                .map(path -> section.child(path.keys().get(section.keys().size())))
                .distinct()
                .toList();
    }

    /** How {@code paths} differ in {@code after}, as lines that begin with {@code -} and {@code +}. */
    public List<String> differenceLines(List<SettingPath> paths, FileSettings after) {
        return paths.stream()
                .flatMap(path -> Stream.concat(line("- ", path), after.line("+ ", path)))
                .toList();
    }

    /** A text that is the same for all files with these settings. */
    public String sortedText() {
        return values.keySet().stream().flatMap(path -> line("", path)).sorted().collect(Collectors.joining("\n"));
    }

    private Stream<String> line(String sign, SettingPath path) {
        return Stream.ofNullable(values.get(path)).map(value -> sign + path + ": " + value);
    }
}
