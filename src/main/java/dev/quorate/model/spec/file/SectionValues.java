package dev.quorate.model.spec.file;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of one section while a file is read. Each is read once, when it is first needed. */
final class SectionValues<S> {

    private final SectionKeys<S> keys;
    private final Section section;
    private final @Nullable SectionValues<?> outer;
    private final S base;
    private final Map<FileKey<?, ?>, Object> known = new HashMap<>();

    SectionValues(SectionKeys<S> keys, Section section, @Nullable SectionValues<?> outer, S base) {
        this.keys = keys;
        this.section = section;
        this.outer = outer;
        this.base = base;
    }

    Section section() {
        return section;
    }

    /** @param key of this section, or of one around it */
    @SuppressWarnings("unchecked") // a key of this section is one of S, and has given the value that is kept for it
    <T> T get(FileKey<?, T> key) {
        if (!keys.keys().contains(key)) {
            return Objects.requireNonNull(outer).get(key);
        }
        Object value = known.get(key);
        if (value == null) {
            value = ((FileKey<S, T>) key).read(this, base);
            known.put(key, value);
        }
        return (T) value;
    }
}
