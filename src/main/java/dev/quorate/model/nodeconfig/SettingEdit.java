package dev.quorate.model.nodeconfig;

import dev.quorate.adapter.etcd.EtcdVersion;
import dev.quorate.base.failure.OperatorException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Changes one setting in the files of a member, in the place where it is set. Each possible edit is tried in memory, and accepted
 * only if etcd then gets the new value and all its other settings unchanged.
 */
record SettingEdit(MemberTexts texts, Setting setting, EtcdVersion version) {

    /** The files with the setting set to {@code value}; empty if no edit has that effect. */
    Optional<MemberTexts> set(String value) {
        List<Path> own = files().stream().filter(file -> !isFromPackage(file)).toList();
        List<Path> packaged =
                files().stream().filter(SettingEdit::isFromPackage).toList();
        return first(
                Stream.of(
                                changes(own, value),
                                additions(own, value),
                                changes(packaged, value),
                                additions(packaged, value))
                        .flatMap(edits -> edits),
                Optional.of(value));
    }

    /** The files without the setting; empty if no edit has that effect. */
    Optional<MemberTexts> remove() {
        MemberTexts nowhere = texts;
        for (Path file : files()) {
            nowhere = nowhere.with(file, nowhere.variables(file).removed(setting.variable()));
        }
        Stream<MemberTexts> edits = each(
                files(),
                file -> Stream.of(
                                new YamlLines(texts.text(file)).removed(setting),
                                setting.otherKey()
                                        .map(new YamlLines(texts.text(file))::removed)
                                        .orElse(List.of()),
                                new FlagText(texts.text(file)).removed(setting),
                                List.of(texts.variables(file).removed(setting.variable())))
                        .flatMap(List::stream));
        return first(Stream.concat(edits, Stream.of(nowhere)), Optional.empty());
    }

    /** Configuration files come first, then scripts, then the unit. Within each kind, the one that is read last comes first. */
    private List<Path> files() {
        return List.copyOf(texts.texts().keySet()).reversed().stream()
                .sorted(Comparator.comparing((Path file) -> texts.unitFiles().contains(file))
                        .thenComparing(file -> texts.text(file).startsWith("#!")))
                .toList();
    }

    /** The next update of the package would undo an edit of such a file. */
    private static boolean isFromPackage(Path file) {
        return file.startsWith("/usr/lib") || file.startsWith("/lib");
    }

    /** A value that only refers to a variable is changed by changing that variable. */
    private Stream<MemberTexts> changes(List<Path> files, String value) {
        Stream<String> references = files().stream()
                .flatMap(file -> Stream.concat(
                        new FlagText(texts.text(file)).values(setting).stream(),
                        texts.variables(file).values(setting.variable()).stream()))
                .flatMap(written -> VariableLines.reference(written).stream());
        Stream<MemberTexts> variables = Stream.concat(references, Stream.of(setting.variable()))
                .flatMap(name ->
                        each(files, file -> Stream.of(texts.variables(file).changed(name, value))));
        return Stream.concat(
                variables,
                each(
                        files,
                        file -> Stream.concat(
                                new FlagText(texts.text(file)).changed(setting, value).stream(),
                                Stream.concat(Stream.of(setting), setting.otherKey().stream())
                                        .flatMap(
                                                key -> new YamlLines(texts.text(file)).changed(key, value).stream()))));
    }

    private Stream<MemberTexts> additions(List<Path> files, String value) {
        ConfigurationForm form = texts.settings(Optional.empty()).form();
        if (form == ConfigurationForm.YAML_FILE) {
            Setting key = setting.keyIn(version, value).orElse(setting);
            return each(files, file -> new YamlLines(texts.text(file)).added(key, value).stream());
        }
        boolean hasVariables = files().stream()
                .anyMatch(file -> texts.text(file).isEmpty()
                        || !texts.variables(file)
                                .values(Setting.NAME.variable())
                                .isEmpty());
        Stream<MemberTexts> flags = each(files, file -> new FlagText(texts.text(file)).added(setting, value).stream());
        Stream<MemberTexts> variables =
                each(files, file -> Stream.of(texts.variables(file).added(setting.variable(), value)));
        return hasVariables ? Stream.concat(variables, flags) : Stream.concat(flags, variables);
    }

    private Stream<MemberTexts> each(List<Path> files, Function<Path, Stream<String>> edit) {
        return files.stream()
                .flatMap(file -> edit.apply(file)
                        .filter(text -> !text.equals(texts.text(file)))
                        .map(text -> texts.with(file, text)));
    }

    private Optional<MemberTexts> first(Stream<MemberTexts> edits, Optional<String> value) {
        FoundSettings before = texts.settings(Optional.empty());
        Map<Setting, String> expected = new HashMap<>(before.settings().values());
        expected.remove(setting);
        value.ifPresent(text -> expected.put(setting, setting.canonical(text)));
        return edits.filter(edited -> gives(edited, expected, before)).findFirst();
    }

    private static boolean gives(MemberTexts edited, Map<Setting, String> expected, FoundSettings before) {
        try {
            FoundSettings after = edited.settings(Optional.empty());
            return after.settings().values().equals(expected)
                    && before.refusals().size() >= after.refusals().size()
                    && before.faults().size() >= after.faults().size();
        } catch (OperatorException e) {
            return false; // this edit broke the syntax; another one may not
        }
    }
}
