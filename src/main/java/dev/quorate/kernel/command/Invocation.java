package dev.quorate.kernel.command;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.failure.Refusal;
import dev.quorate.kernel.output.LiveScreen;
import dev.quorate.kernel.output.OutputFormat;
import dev.quorate.kernel.output.Report;
import dev.quorate.kernel.output.View;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One bound line, with the console it was typed in: everything that a handler needs. All values are checked before the
 * handler runs. Ctrl-C interrupts the handler's thread.
 */
public interface Invocation extends CheckedCommand {

    /** Writes a result to standard output in the chosen format. */
    void print(View view);

    /** Shows what the operator is about to confirm. It appears at the terminal even if the output is redirected. */
    default void preview(View view) {
        print(view);
    }

    /** The output format. {@code AUTO} is already resolved for results that are not lists. */
    OutputFormat format();

    /** Writes a message to standard error: progress, notes, hints. It is one line, without a line break at the end. */
    void note(String message);

    /** Whether notes omit their details: they go to a terminal, and neither {@code --full} nor {@code --debug} is set. A log gets everything. */
    default boolean brief() {
        return false;
    }

    /** A note that is omitted if notes are {@link #brief}. */
    default void detail(String message) {
        if (!brief()) {
            note(message);
        }
    }

    /** Writes {@code report} as notes. */
    default void tell(Report report) {
        report.lines(!brief()).forEach(this::note);
    }

    /** Whether a {@link dev.quorate.kernel.output.ReportView} that is printed appears as its report. */
    default boolean showsReport() {
        return false;
    }

    /** Runs {@code check}, which fails if the result just printed is bad. After a report, that only sets the exit status. */
    default void conclude(Runnable check) {
        try {
            check.run();
        } catch (OperatorException e) {
            throw showsReport() ? e.describedAs(e.failure().withRefusal(Refusal.DIAGNOSED)) : e;
        }
    }

    /** Whether this command is a step of another one, which gives the verdict. */
    default boolean inner() {
        return false;
    }

    /**
     * Takes texts for one row of the terminal: each replaces the one before, and an empty one erases it, as a note does. Empty
     * if notes go to anything but a terminal that can redraw a row.
     */
    default Optional<Consumer<String>> statusRow() {
        return Optional.empty();
    }

    /** Takes over the operator's screen for a live view; empty without a terminal that can show one. */
    Optional<LiveScreen> openScreen();

    /** Leaves the terminal to a program that the line starts. Meanwhile, Ctrl-C is for that program only. */
    default TerminalMode lendTerminal() {
        return TerminalMode.UNCHANGED;
    }

    /** Standard output, for bytes that are written without any formatting. */
    OutputStream output();

    /** The here-document below the line, else the standard input; empty if there is neither. */
    InputStream input();

    /**
     * Reads the next line. {@code prompt} is shown only on a terminal, not if standard input is read.
     *
     * @throws dev.quorate.base.failure.OperatorException if there is no more input
     */
    String readLine(String prompt);

    /** Like {@link #readLine}, but without echo and history. */
    char[] readSecret(String prompt);

    /** Whether the operator can be asked: there is a terminal, and {@code --yes} is not set. */
    boolean interactive();

    /** Whether the line was typed at the prompt with {@code > FILE} or {@code | COMMAND}. The operator still sees its notes. */
    boolean redirectedAtPrompt();

    /** Whether {@code --dry-run} is set: show what would be done, but change nothing. */
    boolean dryRun();

    /** Receives what a dry run has found. A command that has several plans calls this for each of them. */
    default void dryRunFound(DryRunResult result) {}

    /** Whether ids, keys and values are shown in hexadecimal: {@code --hex}. */
    boolean hex();

    /** Whether {@code --debug} is in effect. */
    default boolean debug() {
        return false;
    }

    /** Whether {@code --full} is in effect. */
    default boolean full() {
        return false;
    }

    /** Whether a person reads the result as it is printed, and has not asked for all of it. */
    default boolean mayShorten() {
        return format() == OutputFormat.AUTO && !full();
    }
}
