package dev.quorate.shell.run;

import dev.quorate.failure.Failure;
import dev.quorate.failure.OperatorException;
import dev.quorate.output.Pager;
import dev.quorate.output.PagerClosedException;
import dev.quorate.output.RowCounter;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Shows long results with {@code less}. It starts only when the screen is full, so that short results appear as ever.
 *
 * @param columns of the terminal
 * @param rows of the terminal
 */
public record LessPager(int columns, int rows) implements Pager {

    /** Quits if all fits, passes colours on, leaves the text on the screen, and ends with Ctrl-C. */
    private static final String COMMAND = "exec less -FRXK";

    /** A pager for a terminal of this size; empty if {@code less} is not on the {@code PATH} of {@code environment}. */
    public static Optional<Pager> of(Map<String, String> environment, int columns, int rows) {
        boolean installed = Arrays.stream(environment.getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "less")));
        return installed ? Optional.of(new LessPager(columns, rows)) : Optional.empty();
    }

    @Override
    public OutputStream open(OutputStream terminal) {
        return new Page(terminal);
    }

    /** Holds a result back until it ends or the screen is full. */
    private final class Page extends OutputStream {
        private final OutputStream terminal;
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private @Nullable SystemShell less;
        private @Nullable ShellPipe pipe;
        private final RowCounter cursor = new RowCounter(columns);

        Page(OutputStream terminal) {
            this.terminal = terminal;
        }

        @Override
        public void write(int single) throws IOException {
            write(new byte[] {(byte) single}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (pipe != null) {
                pass(bytes, offset, length);
                return;
            }
            held.write(bytes, offset, length);
            for (int index = offset; index < offset + length; index++) {
                cursor.advance(bytes[index]);
            }
            if (cursor.row() >= rows) {
                SystemShell started = SystemShell.start(COMMAND, Redirect.PIPE, terminal, true);
                less = started;
                pipe = new ShellPipe(started::input, true);
                pass(held.toByteArray(), 0, held.size());
            }
        }

        private void pass(byte[] bytes, int offset, int length) {
            try {
                if (pipe != null) {
                    pipe.write(bytes, offset, length);
                }
            } catch (BrokenPipeException e) {
                throw new PagerClosedException();
            }
        }

        @Override
        public void close() throws IOException {
            if (less == null || pipe == null) {
                terminal.write(held.toByteArray());
                terminal.flush();
                return;
            }
            try (SystemShell reading = less;
                    ShellPipe rest = pipe) {
                rest.end();
                reading.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new OperatorException(Failure.INTERRUPTION, e);
            }
        }
    }
}
