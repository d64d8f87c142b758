package dev.quorate.model.spec.file;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The type of a setting that has a single value.
 *
 * @param expected the remedy for a value that {@code parser} rejects
 * @param printer gives YAML
 */
record WordFormat<T>(Function<String, Optional<T>> parser, String expected, Function<T, String> printer)
        implements KeyFormat<T> {

    /** For values that are written as their own text. */
    static <T> WordFormat<T> of(Function<String, Optional<T>> parser, String expected) {
        return new WordFormat<>(parser, expected, value -> YamlWriter.of(value.toString()));
    }

    static WordFormat<String> matching(String pattern, String expected) {
        return where(text -> text.matches(pattern), expected);
    }

    static WordFormat<String> where(Predicate<String> valid, String expected) {
        return of(word -> Optional.of(word).filter(valid), expected);
    }

    static <E extends Enum<E>> WordFormat<E> choice(Class<E> type) {
        return choice(type, Words::of, String::equals);
    }

    static <E extends Enum<E>> WordFormat<E> choice(
            Class<E> type, Function<E, String> word, BiPredicate<String, String> same) {
        List<E> all = List.of(type.getEnumConstants());
        return new WordFormat<>(
                text -> all.stream()
                        .filter(each -> same.test(word.apply(each), text))
                        .findFirst(),
                all.stream().map(word).collect(Collectors.joining(", ", "use one of: ", "")),
                word);
    }

    @Override
    public T read(SectionValues<?> values, String key, T byDefault) {
        return values.section().value(key, parser, expected).orElse(byDefault);
    }

    @Override
    public String text(T value, T byDefault) {
        return printer.apply(value);
    }

    WordFormat<Optional<T>> optional() {
        return new WordFormat<>(
                word -> {
                    Optional<T> value = parser.apply(word);
                    return value.isPresent() ? Optional.of(value) : Optional.empty();
                },
                expected,
                value -> value.map(printer).orElse(""));
    }

    /** @param remedy for a file that lacks it */
    KeyFormat<T> required(String remedy) {
        return KeyFormat.of(
                (values, key, byDefault) ->
                        values.section().required(key, remedy).isEmpty() ? byDefault : read(values, key, byDefault),
                this::text);
    }

    /** A list of such values, or a single one. */
    KeyFormat<List<T>> list() {
        return KeyFormat.of(
                (values, key, byDefault) ->
                        values.section().values(key, parser, expected).orElse(byDefault),
                (items, _) -> items.stream().map(printer).collect(Collectors.joining(", ", "[", "]")));
    }
}
