package dev.quorate.console.run;

import dev.quorate.kernel.output.MarkedLine;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.VisibleOutput;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where a line reads and writes.
 *
 * @param in standard input for commands that read it; empty where lines themselves come from there
 * @param out standard output; commands' data and nothing else
 * @param error standard error
 * @param surface what {@code out} leads to
 * @param questions asks the operator
 * @param terminal the operator's terminal, if {@code out} leads to it
 */
public record Streams(
        InputStream in, OutputStream out, Talk error, Surface surface, Questions questions, OperatorTerminal terminal) {

    /** Streams without a screen for live views. */
    public Streams(InputStream in, OutputStream out, Talk error, Surface surface, Questions questions) {
        this(in, out, error, surface, questions, OperatorTerminal.NONE);
    }

    /** The same streams, but {@code others} ask the operator. */
    public Streams asking(Questions others) {
        return new Streams(in, out, error, surface, others, terminal);
    }

    /** The same streams, with a screen for live views. */
    public Streams showing(OperatorTerminal others) {
        return new Streams(in, out, error, surface, questions, others);
    }

    /** The same streams, but {@code other} takes the data. Live views are not possible. */
    public Streams writing(OutputStream other, Surface otherSurface) {
        return new Streams(in, other, error, otherSurface, questions);
    }

    /** The same streams, but long results are not shown page by page. */
    Streams withoutPager() {
        return out instanceof VisibleOutput visible
                ? new Streams(in, visible.with(Optional.empty()), error, surface, questions, terminal)
                : this;
    }

    /** Standard error, line by line; written at once and never mixed into data. */
    @FunctionalInterface
    public interface Talk {
        void line(String text);

        /** A terminal may show it in colour. */
        default void line(MarkedLine line) {
            line(line.text());
        }

        /** Whether it leads to a terminal, rather than to a log. */
        default boolean terminal() {
            return false;
        }

        /** See {@link dev.quorate.kernel.command.Invocation#statusRow}. */
        default Optional<Consumer<String>> statusRow() {
            return Optional.empty();
        }
    }
}
