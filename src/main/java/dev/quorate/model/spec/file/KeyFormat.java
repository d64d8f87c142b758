package dev.quorate.model.spec.file;

import java.util.List;
import java.util.function.BiFunction;

/** The type of a {@link FileKey}: how its value is read and written. */
interface KeyFormat<T> {

    /** An invalid value is reported as a fault, and {@code byDefault} is used, so that reading can continue. */
    T read(SectionValues<?> values, String key, T byDefault);

    /** YAML: a value, or indented lines after a line break. Empty for no value. */
    String text(T value, T byDefault);

    /** The settings below it. */
    default List<SectionKeys<?>> sections() {
        return List.of();
    }

    @FunctionalInterface
    interface Parser<T> {
        T read(SectionValues<?> values, String key, T byDefault);
    }

    static <T> KeyFormat<T> of(Parser<T> parser, BiFunction<T, T, String> text, SectionKeys<?>... below) {
        return new KeyFormat<>() {
            @Override
            public T read(SectionValues<?> values, String key, T byDefault) {
                return parser.read(values, key, byDefault);
            }

            @Override
            public String text(T value, T byDefault) {
                return text.apply(value, byDefault);
            }

            @Override
            public List<SectionKeys<?>> sections() {
                return List.of(below);
            }
        };
    }

    /** {@code lines} as the text of a section. */
    static String indented(String lines) {
        return "\n" + lines.indent(2).stripTrailing();
    }
}
