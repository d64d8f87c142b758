package dev.quorate.console.terminal;

import dev.quorate.console.run.DebugLog;
import java.util.function.Supplier;

/** Protects the line being typed from errors in completion, hints and highlighting. Errors go to the debug log. */
public record Fence(DebugLog log) {

    /** Returns the result of {@code help}, or {@code otherwise} if it fails. */
    <T> T guard(Supplier<T> help, T otherwise) {
        try {
            return help.get();
        } catch (Throwable thrown) {
            note(thrown);
            return otherwise;
        }
    }

    void guard(Runnable help) {
        guard(
                () -> {
                    help.run();
                    return true;
                },
                false);
    }

    void note(Throwable thrown) {
        log.note(thrown);
    }
}
