package dev.quorate.console.run;

import dev.quorate.base.environment.ProgramVersion;
import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.FailureException;
import dev.quorate.base.failure.Hint;
import dev.quorate.base.failure.Interruption;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.kernel.command.EndOfInputException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.InvalidPathException;

/** Reports all failures on standard error: what happened, what to do next, and with {@code --debug} the stack trace. */
public final class FailureReporter {

    /** Converts {@code thrown} to a failure with a message for the operator. */
    public FailureException explain(Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof FailureException known) {
                return known;
            }
            if (cause instanceof InvalidPathException) {
                return OperatorException.of(ExitCode.BAD_ARGUMENTS, "invalid file name: " + cause.getMessage());
            }
            if (cause instanceof VirtualMachineError error) {
                return new OperatorException(exhausted(error), thrown);
            }
        }
        if (thrown instanceof EndOfInputException) {
            return OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "an answer is required, but standard input has ended",
                    "pass the answer on standard input");
        }
        if (thrown instanceof InterruptedException || isClosedTerminal(thrown)) {
            return new Interruption(thrown);
        }
        Failure internal = Failure.of(ExitCode.ERROR, "internal error: " + oneLine(thrown))
                .withHint("this is a bug in %s; run the command again with --debug and report the output"
                        .formatted(ProgramVersion.description()));
        return new OperatorException(internal, thrown);
    }

    /** JLine closes the terminal as soon as a signal ends the program, while a command may still use it. */
    private static boolean isClosedTerminal(Throwable thrown) {
        return thrown instanceof IllegalStateException && "Terminal has been closed".equals(thrown.getMessage());
    }

    /** Describes an error of the virtual machine, such as running out of memory or stack while reading input. */
    private static Failure exhausted(VirtualMachineError error) {
        if (error instanceof OutOfMemoryError) {
            return Failure.of(ExitCode.ERROR, "out of memory: the input or the response for this command is too large")
                    .withHint(
                            "request less data at a time (for example with --limit), or set QUORATE_JAVA_OPTIONS=-Xmx%dg"
                                    .formatted(Math.max(
                                            4,
                                            Math.ceilDiv(
                                                    2 * Runtime.getRuntime().maxMemory(), 1L << 30))));
        }
        if (error instanceof StackOverflowError) {
            return Failure.of(ExitCode.ERROR, "the input for this command is nested too deeply")
                    .withHint(
                            "check the file or server that the input came from; add --debug to see where it was read");
        }
        return Failure.of(ExitCode.ERROR, "the Java virtual machine failed: " + oneLine(error))
                .withHint(Hint.repeat("run the command again; add --debug for details"));
    }

    private static String oneLine(Throwable thrown) {
        return thrown.toString().lines().findFirst().orElse("");
    }

    /**
     * Prints {@code failure} and its hint on separate lines. An interruption by Ctrl-C is only reported with {@code debug}.
     * A declined confirmation and a planned pause are not called errors, and the verdict of a report is not repeated.
     */
    public void report(FailureException failure, Streams.Talk error, boolean debug) {
        boolean shown = failure.failure().refusal() == Refusal.DIAGNOSED && error.terminal();
        if ((shown || Interruption.isSilent(failure)) && !debug) {
            return;
        }
        String what = failure.failure().what();
        if (failure.failure().refusal() == Refusal.PAUSED) {
            error.line("Paused: " + what);
        } else {
            error.line(failure.declined() ? "Cancelled: " + what + "." : "Error: " + what);
        }
        String hint = failure.failure().hint();
        if (hint != null) {
            error.line("Hint: " + hint);
        }
        if (debug) {
            StringWriter stack = new StringWriter();
            failure.printStackTrace(new PrintWriter(stack, true));
            stack.toString().lines().forEach(error::line);
        }
    }
}
