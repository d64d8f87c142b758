package dev.quorate.session;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The command for which a thread works. Connections outlive commands, and the prompt and Tab use them too, so they look here to find out
 * whether they may talk to the operator. Threads inherit the scope.
 */
public final class CommandScope implements AutoCloseable {

    private static final ThreadLocal<@Nullable CommandScope> CURRENT = new InheritableThreadLocal<>();
    private static final ThreadLocal<@Nullable Runnable> ON_QUESTION = new InheritableThreadLocal<>();

    private final @Nullable CommandScope outer = CURRENT.get();
    private final Thread thread = Thread.currentThread();
    private final Session session;
    private final Consumer<String> notes;
    private final boolean asks;
    private volatile boolean open = true;

    /** The output of an inner command may be hidden, so its notes go to the outer one. */
    private CommandScope(Session session, Consumer<String> notes, boolean asks) {
        this.asks = asks;
        this.session = session;
        this.notes = outer != null && outer.thread.equals(thread) ? outer.notes : notes;
    }

    public static CommandScope open(Session session, Consumer<String> notes) {
        return enter(new CommandScope(session, notes, true));
    }

    /** For a part of a command that runs beside others, and so must not ask the operator. */
    public static CommandScope openWithoutQuestions(Session session, Consumer<String> notes) {
        return enter(new CommandScope(session, notes, false));
    }

    private static CommandScope enter(CommandScope scope) {
        CURRENT.set(scope);
        return scope;
    }

    /** Empty for the prompt and Tab, and after the command has finished. */
    public static Optional<CommandScope> current() {
        return Optional.ofNullable(CURRENT.get()).filter(scope -> scope.open);
    }

    /** From now on, the calling thread may ask only while its command runs, and calls {@code onQuestion} when it does. */
    public static void limitQuestions(Runnable onQuestion) {
        ON_QUESTION.set(onQuestion);
    }

    public static boolean allowsQuestion() {
        return current().map(scope -> scope.asks).orElse(ON_QUESTION.get() == null);
    }

    public static void reportQuestion() {
        Optional.ofNullable(ON_QUESTION.get()).ifPresent(Runnable::run);
    }

    public Session session() {
        return session;
    }

    public void note(String text) {
        notes.accept(text);
    }

    @Override
    public void close() {
        open = false;
        CURRENT.set(outer);
    }
}
