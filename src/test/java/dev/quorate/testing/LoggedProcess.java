package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** A child process that is meant to keep running, and the file that receives its messages. */
public record LoggedProcess(Process process, Path log) {

    /** Starts a process that writes both its output and its errors to {@code log}. */
    public static LoggedProcess start(ProcessBuilder builder, Path log) throws IOException {
        return new LoggedProcess(
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
    }

    /** A wait that fails at once, with the exit status and the log, if the process has exited. */
    public ConditionFactory await(String what) {
        return await(what, List.of(this));
    }

    /** A wait that fails at once if any of {@code children} has exited. */
    public static ConditionFactory await(String what, List<LoggedProcess> children) {
        return Waits.await(
                what,
                () -> children.stream()
                        .filter(child -> !child.process().isAlive())
                        .findFirst()
                        .map(LoggedProcess::describeExit));
    }

    private String describeExit() {
        try {
            return "exited with status %d:%n%s"
                    .formatted(process.exitValue(), new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
