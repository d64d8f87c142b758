package dev.quorate.console.run;

import dev.quorate.base.failure.Interruption;
import dev.quorate.base.files.BlockOutputStream;
import dev.quorate.base.time.Sleeper;
import dev.quorate.kernel.output.Pager;
import dev.quorate.kernel.output.PagerClosedException;
import dev.quorate.kernel.output.RowCounter;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows long results with {@code $PAGER} or {@code less}. It starts only when the screen is full, so that short results appear as ever.
 *
 * @param command for the system's shell
 * @param columns of the terminal
 * @param rows of the terminal
 */
public record ExternalPager(String command, int columns, int rows) implements Pager {

    private static final Duration FOR_SIGNAL = Duration.ofMillis(300);

    /** Quits if all fits, passes colours on, leaves the text on the screen, and ends with Ctrl-C. */
    private static final String LESS_OPTIONS = "-FRXK";

    /** For each of the three lengths of prompt. A prompt in the operator's own {@code LESS} comes later, and so replaces it. */
    private static final String LESS_PROMPTS = "-Ps%1$s$ -Pm%1$s$ -PM%1$s$"
            .formatted("?e(END) Press q to quit:Press q to quit, Space for the next page, / to search.");

    /**
     * An operator who takes the pager for the prompt types commands into it, and to less, {@code status} means "save as tatus". With
     * these variables, less and the programs that call it write no file and run nothing.
     */
    private static final String SECURE = "export LESSSECURE=1 LESSHISTFILE=-; unset LESSSECURE_ALLOW; ";

    /** Their keys save files or run commands, and not every version can be told not to. BusyBox has its own less. */
    private static final Set<String> UNSAFE = Set.of("more", "most", "pg", "lv", "w3m", "busybox");

    /** The program of a command that begins without quotes, variables and assignments. */
    private static final Pattern PROGRAM = Pattern.compile("([\\w./+-]+)(\\s.*)?");

    /**
     * A pager for a terminal of this size: {@code PAGER} of {@code environment}, else {@code less}; empty if neither is installed and safe. As
     * in git, an empty {@code PAGER} means no paging, and {@code LESS} gets a default.
     */
    public static Optional<Pager> of(Map<String, String> environment, int columns, int rows) {
        String chosen = environment.getOrDefault("PAGER", "less").strip();
        return Stream.of(chosen.isEmpty() ? "cat" : chosen, "less")
                .filter(command -> isUsable(command, environment))
                .findFirst()
                .map(command -> new ExternalPager(withOptions(command), columns, rows));
    }

    private static String withOptions(String command) {
        return SECURE
                + "export LESS='%s '\"${LESS-%s}\"; ".formatted(LESS_PROMPTS, LESS_OPTIONS)
                + (command.equals("less") ? "exec less " + LESS_OPTIONS : command);
    }

    private static boolean isUsable(String command, Map<String, String> environment) {
        Matcher words = PROGRAM.matcher(command);
        if (!words.matches()) {
            return true;
        }
        String program = words.group(1);
        String path = program.contains("/") ? "." : environment.getOrDefault("PATH", "");
        return Arrays.stream(path.split(File.pathSeparator))
                .map(directory -> Path.of(directory).resolve(program))
                .filter(Files::isExecutable)
                .findFirst()
                .filter(file -> program.equals("cat") || isSafe(file))
                .isPresent();
    }

    /** Follows links, because {@code pager} is one. */
    private static boolean isSafe(Path program) {
        try {
            return !UNSAFE.contains(String.valueOf(program.toRealPath().getFileName()));
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public OutputStream open(OutputStream terminal) {
        return new Page(terminal);
    }

    /** Holds a result back until it ends or the screen is full. */
    private final class Page extends BlockOutputStream {
        private final OutputStream terminal;
        private final ByteArrayOutputStream held = new ByteArrayOutputStream();
        private @Nullable SystemShell pager;
        private @Nullable ShellPipe pipe;
        private final RowCounter cursor = new RowCounter(columns);

        Page(OutputStream terminal) {
            this.terminal = terminal;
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
                SystemShell started = SystemShell.start(command, Redirect.PIPE, terminal, true);
                pager = started;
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
            if (pager == null || pipe == null) {
                terminal.write(held.toByteArray());
                terminal.flush();
                return;
            }
            try (SystemShell reading = pager;
                    ShellPipe rest = pipe) {
                rest.end();
                if (reading.join() != 0) {
                    // Ctrl-C can end the pager before it reaches the console, and must not cancel the next line.
                    Sleeper.real().sleep(FOR_SIGNAL);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new Interruption(e);
            }
        }
    }
}
