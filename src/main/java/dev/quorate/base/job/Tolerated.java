package dev.quorate.base.job;

import dev.quorate.base.failure.FailureException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Under {@code --debug}, prints a line for each failure that a command tolerates, from any thread that the command has started. */
public final class Tolerated implements AutoCloseable {

    private static final ThreadLocal<@Nullable Tolerated> CURRENT = new InheritableThreadLocal<>();

    private final @Nullable Tolerated outer = CURRENT.get();
    private final Consumer<String> receiver;

    /** A thread can outlive its command, and must then not write into the output of another. */
    private volatile boolean open = true;

    /** Sends the lines to {@code receiver} until this is closed. */
    public Tolerated(Consumer<String> receiver) {
        this.receiver = receiver;
        CURRENT.set(this);
    }

    /**
     * @param attempt what failed, to follow "could not": {@code read the journal}
     * @param cause its message is printed, and must contain no secret
     */
    public static void failure(String attempt, Exception cause) {
        Tolerated current = CURRENT.get();
        if (current != null && current.open) {
            String why =
                    cause instanceof FailureException known ? known.failure().what() : cause.toString();
            current.receiver.accept(("debug: could not " + attempt + ": " + why).replaceAll("\\p{C}+", " "));
        }
    }

    /** For a file that need not exist. */
    public static void unreadable(Path file, Exception cause) {
        if (!(cause instanceof NoSuchFileException)) {
            failure("read " + file, cause);
        }
    }

    @Override
    public void close() {
        open = false;
        CURRENT.set(outer);
    }
}
