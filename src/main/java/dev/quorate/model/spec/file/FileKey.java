package dev.quorate.model.spec.file;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The one declaration of a setting of the cluster file. Its default is its value in the default of its section, unless it
 * {@link #follows} another setting.
 *
 * @param <S> what its section stands for
 * @param <T> its value
 */
final class FileKey<S, T> {

    /** Who has a setting, and when an edit of it counts. */
    enum Scope {
        /** It stays on this machine, and counts at once. */
        LOCAL,
        /** The team shares it. It says how Quorate works, so it counts at once. */
        SHARED,
        /** The team shares it, and an edit is a draft until a command has applied it to the members. */
        APPLIED
    }

    /** What a written file has if the setting is at its default. */
    enum AtDefault {
        LINE,
        COMMENT,
        NOTHING
    }

    /** Stands before a remark until the indentation of its line is known. No value contains it. */
    static final char REMARK = '\t';

    private final String name;
    private final Scope scope;
    private final KeyFormat<T> format;
    private final Function<S, T> getter;
    private BiFunction<SectionValues<S>, S, T> standard;
    private BiFunction<S, S, T> standardIn;
    private BiFunction<S, T, String> writer;
    private Predicate<S> applies = _ -> true;
    private AtDefault atDefault = AtDefault.COMMENT;
    private String example = "";
    private String remark = "";
    private String heading = "";
    private boolean constant = true;

    private FileKey(String name, Scope scope, KeyFormat<T> format, Function<S, T> getter) {
        this.name = name;
        this.scope = scope;
        this.format = format;
        this.getter = getter;
        this.standard = (_, base) -> getter.apply(base);
        this.standardIn = (_, base) -> getter.apply(base);
        this.writer = (section, byDefault) -> format.text(getter.apply(section), byDefault);
    }

    static <S, T> FileKey<S, T> local(String name, KeyFormat<T> format, Function<S, T> getter) {
        return new FileKey<>(name, Scope.LOCAL, format, getter);
    }

    static <S, T> FileKey<S, T> shared(String name, KeyFormat<T> format, Function<S, T> getter) {
        return new FileKey<>(name, Scope.SHARED, format, getter);
    }

    static <S, T> FileKey<S, T> applied(String name, KeyFormat<T> format, Function<S, T> getter) {
        return new FileKey<>(name, Scope.APPLIED, format, getter);
    }

    /** Makes the default depend on another setting of the section. */
    <U> FileKey<S, T> follows(FileKey<S, U> other, Function<U, T> rule) {
        standard = (values, _) -> rule.apply(values.get(other));
        standardIn = (section, _) -> rule.apply(other.getter.apply(section));
        constant = false;
        return this;
    }

    FileKey<S, T> always() {
        atDefault = AtDefault.LINE;
        return this;
    }

    FileKey<S, T> onlyIfSet() {
        atDefault = AtDefault.NOTHING;
        return this;
    }

    /** It is written only where it has an effect. */
    FileKey<S, T> onlyIf(Predicate<S> condition) {
        applies = condition;
        return this;
    }

    /** For a setting whose text depends on the others. An empty text stands for the default. */
    FileKey<S, T> writtenAs(Function<S, String> text) {
        writer = (section, _) -> text.apply(section);
        return this;
    }

    /** Shown in the comment instead of the default. */
    FileKey<S, T> example(String text) {
        example = text;
        return this;
    }

    FileKey<S, T> remark(String text) {
        remark = REMARK + text;
        return this;
    }

    FileKey<S, T> heading(String text) {
        heading = text.isEmpty() ? "\n" : "\n# " + text + "\n";
        return this;
    }

    String name() {
        return name;
    }

    Scope scope() {
        return scope;
    }

    KeyFormat<T> format() {
        return format;
    }

    T in(S section) {
        return getter.apply(section);
    }

    /** Whether the default is the same whatever the other settings are. */
    boolean hasConstantDefault() {
        return constant;
    }

    T read(SectionValues<S> values, S base) {
        return format.read(values, name, standard.apply(values, base));
    }

    /** The value as YAML; empty if it has none. */
    String text(S section, S base) {
        return writer.apply(section, standardIn.apply(section, base));
    }

    boolean isSet(S section, S base) {
        T byDefault = standardIn.apply(section, base);
        return !text(section, base).equals(format.text(byDefault, byDefault));
    }

    /** Whether a section that is written on one line has it. */
    boolean isInLine(S section, S base) {
        return isSet(section, base) || (atDefault == AtDefault.COMMENT && example.isEmpty());
    }

    /** Its lines in a section that has one for each setting. */
    String lines(S section, S base) {
        boolean set = atDefault == AtDefault.LINE || isSet(section, base);
        if (!applies.test(section) || (!set && atDefault == AtDefault.NOTHING)) {
            return "";
        }
        String lines = line(name, set || example.isEmpty() ? text(section, base) : example);
        return heading + (set ? lines : lines.replaceAll("(?m)^", "# ")) + (lines.contains("\n") ? "" : remark) + "\n";
    }

    /** @param text a value, or indented lines after a line break */
    static String line(String name, String text) {
        return name + (text.isEmpty() || text.startsWith("\n") ? ":" : ": ") + text;
    }
}
