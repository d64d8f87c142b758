package dev.quorate.model.spec.file;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one section of the cluster file, in the order in which they are written.
 *
 * @param builder makes the section of its values, and reports those that do not fit together
 */
record SectionKeys<S>(Function<SectionValues<S>, S> builder, List<FileKey<S, ?>> keys) {

    /** Reports the keys that are not declared. */
    S read(Section section, @Nullable SectionValues<?> outer, S base) {
        var values = new SectionValues<>(this, section, outer, base);
        keys.forEach(values::get);
        S read = builder.apply(values);
        section.close();
        return read;
    }

    /** A setting at its default is usually a comment, so that the file shows which settings exist. */
    String lines(S section, S base) {
        return keys.stream().map(key -> key.lines(section, base)).collect(Collectors.joining());
    }

    /** The {@code chosen} settings as YAML, by their names. */
    Map<String, String> texts(S section, S base, Predicate<FileKey<S, ?>> chosen) {
        Map<String, String> texts = new LinkedHashMap<>();
        keys.stream().filter(chosen).forEach(key -> texts.put(key.name(), key.text(section, base)));
        return texts;
    }

    /** As a section with one line for each setting. */
    KeyFormat<S> block() {
        return KeyFormat.of(this::readBelow, (section, base) -> KeyFormat.indented(lines(section, base)), this);
    }

    /** As a section on one line. */
    KeyFormat<S> inline() {
        return KeyFormat.of(
                this::readBelow,
                (section, base) -> YamlWriter.of(texts(section, base, key -> key.isInLine(section, base))),
                this);
    }

    /** As a section that has an effect only if the file has it. */
    KeyFormat<Optional<S>> optional(S base) {
        return KeyFormat.of(
                (values, key, _) ->
                        values.section().knows(key) ? Optional.of(readBelow(values, key, base)) : Optional.empty(),
                (section, _) ->
                        section.map(present -> block().text(present, base)).orElse(""),
                this);
    }

    S readBelow(SectionValues<?> outer, String key, S base) {
        return read(outer.section().section(key), outer, base);
    }
}
