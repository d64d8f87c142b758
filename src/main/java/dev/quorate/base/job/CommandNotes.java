package dev.quorate.base.job;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets an object that outlives a command tell the operator something, from any thread that the command has started. */
public final class CommandNotes implements AutoCloseable {

    private static final ThreadLocal<@Nullable Consumer<String>> CURRENT = new InheritableThreadLocal<>();

    private final @Nullable Consumer<String> outer = CURRENT.get();

    /** Sends the notes to {@code receiver} until this is closed. */
    public CommandNotes(Consumer<String> receiver) {
        CURRENT.set(receiver);
    }

    /** Does nothing outside of a command. */
    public static void say(String note) {
        Consumer<String> receiver = CURRENT.get();
        if (receiver != null) {
            receiver.accept(note);
        }
    }

    /** A value that is the same only for the threads of one command; empty outside of a command. */
    public static Optional<Object> command() {
        return Optional.ofNullable(CURRENT.get());
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
