package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.job.JobScope;
import dev.quorate.kernel.command.ProcessTree;
import dev.quorate.kernel.output.RawText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command that the operator typed for the system's shell. At a terminal it has the terminal to itself, otherwise its
 * output goes where the output of the line goes. Closing ends everything it has started.
 */
final class SystemShell implements AutoCloseable {

    private static final int INTERRUPTED = 130;
    private static final Duration GRACE = Duration.ofMillis(300);

    /** A shell runs a trap only after its present program has ended, so an editor or a pager can ignore Ctrl-C. */
    private static final String CTRL_C = "trap 'exit " + INTERRUPTED + "' INT; ";

    private final Process process;
    private final Thread output;
    private volatile @Nullable RuntimeException lost;

    private SystemShell(Process process, OutputStream out) {
        this.process = process;
        output = Thread.ofVirtual().name("shell output").start(() -> copy(out));
    }

    /**
     * @param text exactly what was typed
     * @param input the standard input of the shell
     * @param out the output of the line
     * @param terminal whether that is a terminal, which the command then has to itself
     * @throws OperatorException if {@code text} is not valid there, or there is no shell
     */
    static SystemShell start(String text, Redirect input, OutputStream out, boolean terminal) {
        return prepare(text, input, out, terminal).get();
    }

    /** Like {@link #start}, but the command starts when the result is called. A job never has the terminal. */
    static Supplier<SystemShell> prepare(String text, Redirect input, OutputStream out, boolean terminal) {
        if (!RawText.isUnicode(text)) {
            throw OperatorException.of(ExitCode.BAD_ARGUMENTS, "the shell command is not valid UTF-8");
        }
        boolean job = JobScope.isActive();
        boolean atTerminal = terminal && !job;
        ProcessBuilder shell = new ProcessBuilder(
                        JobScope.commandLine(List.of("sh", "-c", atTerminal ? CTRL_C + text : text)))
                .redirectInput(job && input.equals(Redirect.INHERIT) ? Redirect.from(new File("/dev/null")) : input)
                .redirectOutput(atTerminal ? Redirect.INHERIT : Redirect.PIPE)
                .redirectError(Redirect.INHERIT)
                .redirectErrorStream(job);
        ScriptEnvironment.addTo(shell.environment(), text);
        return () -> launch(shell, out);
    }

    private static SystemShell launch(ProcessBuilder shell, OutputStream out) {
        try {
            out.flush();
            return new SystemShell(shell.start(), out);
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot start the shell: " + e.getMessage(), e);
        }
    }

    /** Calls {@code then} when the command has ended. */
    void onEnd(Runnable then) {
        var _ = process.onExit().thenRun(then);
    }

    OutputStream input() {
        return process.getOutputStream();
    }

    private void copy(OutputStream out) {
        try (InputStream from = process.getInputStream()) {
            byte[] piece = new byte[1 << 13];
            for (int length = from.read(piece); length >= 0; length = from.read(piece)) {
                out.write(piece, 0, length);
                out.flush();
            }
        } catch (IOException e) {
            lost = OperatorException.of(ExitCode.IO, "cannot write the output: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            lost = e;
        }
    }

    /**
     * Waits until the command has ended and its output was written.
     *
     * @throws OperatorException with its exit status, if that is not 0
     */
    void await() throws InterruptedException {
        int status = join();
        if (lost != null) {
            throw lost;
        }
        if (status == INTERRUPTED) {
            throw new Interruption();
        }
        if (status != 0) {
            throw OperatorException.passingOn(status, "the shell command exited with status " + status);
        }
    }

    /** Waits until the command has ended and its output was written. Returns its exit status. */
    int join() throws InterruptedException {
        int status = process.waitFor();
        output.join();
        return status;
    }

    /**
     * Ends the command if it still runs. The shell goes first, so that it reports nothing and starts nothing more, and all
     * have a moment to leave the terminal as it was.
     */
    @Override
    public void close() {
        // Not only the shell: a pager that outlives it would read what is typed at the next prompt.
        ProcessTree.stop(process, GRACE);
    }
}
