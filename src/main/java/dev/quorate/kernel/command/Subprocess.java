package dev.quorate.kernel.command;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobScope;
import dev.quorate.kernel.output.RawText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A program that the operator names on a line. It gets no input, and its output goes to the output of the line. Closing
 * waits for the rest of the output if the program has ended, and ends the program if it is still running.
 */
public final class Subprocess implements AutoCloseable {

    private static final Duration GRACE = Duration.ofSeconds(1);

    private final Process process;
    private final Thread output;
    private boolean stopped;

    private Subprocess(Process process, OutputStream to) {
        this.process = process;
        output = Thread.ofVirtual().name("output").start(() -> copy(process, to));
    }

    /**
     * @param words the program and its arguments
     * @param variables to set in addition to this program's environment
     * @throws OperatorException if it cannot be started
     */
    public static Subprocess start(List<String> words, Map<String, String> variables, OutputStream output) {
        if (!Stream.concat(words.stream(), variables.values().stream()).allMatch(RawText::isUnicode)) {
            throw OperatorException.of(
                    ExitCode.BAD_ARGUMENTS,
                    "cannot run \"" + words.getFirst() + "\" with arguments that are not valid UTF-8",
                    "put the program and its arguments in a shell script, and run that script");
        }
        var builder = new ProcessBuilder(JobScope.commandLine(words))
                .redirectErrorStream(JobScope.isActive())
                .redirectInput(Redirect.from(new File("/dev/null")))
                .redirectError(Redirect.INHERIT);
        builder.environment().putAll(variables);
        try {
            return new Subprocess(builder.start(), output);
        } catch (IOException e) {
            throw new OperatorException(failure(words, String.valueOf(e.getMessage())), e);
        }
    }

    /** The error for a program that failed. */
    public static Failure failure(List<String> words, String why) {
        return Failure.of(ExitCode.ERROR, "command \"" + String.join(" ", words) + "\" failed: " + why);
    }

    /** Waits until the program ends, and returns its exit status. */
    public int await() throws InterruptedException {
        return process.waitFor();
    }

    private static void copy(Process process, OutputStream to) {
        try (InputStream from = process.getInputStream()) {
            byte[] buffer = new byte[1 << 13];
            for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
                to.write(buffer, 0, read);
                to.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops the program and its child processes, and waits for that. Any thread may call it. */
    public synchronized void stop() {
        stopped |= process.isAlive();
        ProcessTree.stop(process, GRACE);
    }

    @Override
    public synchronized void close() {
        if (stopped || process.isAlive()) {
            stop();
            return;
        }
        try {
            output.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
