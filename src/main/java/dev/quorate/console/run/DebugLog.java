package dev.quorate.console.run;

import dev.quorate.base.files.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;

/**
 * Logs errors that the operator does not need to see. It contains classes and lines of code but no messages, because those
 * may quote what was typed. Only its owner can read the file. Once the file has reached 1 MiB, or if it cannot be written,
 * errors are not logged.
 */
public final class DebugLog {

    private static final long MAX_BYTES = 1 << 20;
    private static final int DEEPEST = 40;

    private final Path file;
    private final Clock clock;

    public DebugLog(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
    }

    public synchronized void note(Throwable thrown) {
        try {
            PrivateFiles.create(file);
            if (Files.size(file) < MAX_BYTES) {
                Files.writeString(file, entry(thrown), StandardCharsets.UTF_8, StandardOpenOption.APPEND);
            }
        } catch (IOException e) {
            // A log that cannot be written must not disturb whoever is typing.
            return;
        }
    }

    private String entry(Throwable thrown) {
        var entry = new StringBuilder(clock.instant().toString());
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            entry.append(' ').append(cause.getClass().getName()).append('\n');
            StackTraceElement[] stack = cause.getStackTrace();
            for (int index = 0; index < Math.min(stack.length, DEEPEST); index++) {
                entry.append("\tat ").append(stack[index]).append('\n');
            }
        }
        return entry.toString();
    }
}
