package dev.quorate.base.concurrent;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is created when it is first needed, and only once, even if several threads need it. */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<T> maker;
    private @Nullable T made;

    /**
     * @param maker creates the value and must not call {@link #get}. If it throws, so does {@link #get}, and the next call
     *     tries again
     */
    public Lazy(Supplier<T> maker) {
        this.maker = maker;
    }

    @Override
    public synchronized T get() {
        T present = made;
        if (present == null) {
            present = maker.get();
            made = present;
        }
        return present;
    }

    /** Passes the value to {@code action} if it was already created. */
    public synchronized void ifMade(Consumer<T> action) {
        T present = made;
        if (present != null) {
            action.accept(present);
        }
    }

    public synchronized boolean isMade() {
        return made != null;
    }
}
