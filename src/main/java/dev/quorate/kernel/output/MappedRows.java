package dev.quorate.kernel.output;

import java.util.Iterator;
import java.util.function.Function;

/** Applies {@code mapping} to each element of {@code source} when it is read, for views that stream. */
public record MappedRows<S, T>(Iterable<S> source, Function<S, T> mapping) implements Iterable<T> {

    @Override
    public Iterator<T> iterator() {
        Iterator<S> each = source.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return each.hasNext();
            }

            @Override
            public T next() {
                return mapping.apply(each.next());
            }
        };
    }
}
