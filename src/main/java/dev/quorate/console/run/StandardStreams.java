package dev.quorate.console.run;

import dev.quorate.base.files.BlockOutputStream;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.kernel.output.MarkedLine;
import dev.quorate.kernel.output.Palette;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.VisibleOutput;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The streams of the process. Nothing else opens them. */
public final class StandardStreams {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final FileInputStream RAW_INPUT = new FileInputStream(FileDescriptor.in);

    private StandardStreams() {}

    /** @param environment provides {@code COLUMNS}, {@code TERM} and {@code NO_COLOR} */
    public static Streams open(Map<String, String> environment) {
        return open(environment, new OwnDescriptors());
    }

    /** The same streams over {@code files}, which may be those of another process. */
    public static Streams open(Map<String, String> environment, Descriptors files) {
        InputStream in = new BufferedInputStream(files.input());
        boolean asEtcdctl = EtcdctlMode.isOn(environment);
        Surface ofTerminal =
                asEtcdctl ? Surface.PIPE : Surface.terminal(() -> columns(environment, files), () -> rows(files));
        Surface surface = files.isTerminal(1) ? ofTerminal : Surface.PIPE;
        OutputStream out = new BufferedOutputStream(new PipeAware(files.output()), BUFFER_BYTES);
        Palette colours = asEtcdctl ? Palette.NONE : Palette.of(environment);
        if (surface.terminal()) {
            out = new VisibleOutput(out, () -> Thread.currentThread().isInterrupted(), colours);
        }
        boolean redraws =
                !asEtcdctl && !environment.getOrDefault("TERM", "dumb").startsWith("dumb");
        ErrorTalk error = new ErrorTalk(files, ofTerminal, colours, redraws);
        return new Streams(
                in,
                out,
                error,
                surface,
                asEtcdctl
                        ? new EtcdctlQuestions(in, out, files)
                        : new StreamQuestions(in, files.isTerminal(0), error.status, files));
    }

    /** Whether standard input is a terminal. */
    public static boolean inputIsTerminal() {
        return new OwnDescriptors().isTerminal(0);
    }

    /** How many bytes of standard input the system has that nobody has read yet. */
    public static int bytesWaiting() {
        try {
            return RAW_INPUT.available();
        } catch (IOException _) {
            return 0;
        }
    }

    /** The width from the environment, otherwise from the terminal itself; unlimited if neither is known. */
    private static int columns(Map<String, String> environment, Descriptors files) {
        return orUnlimited(Optional.ofNullable(environment.get("COLUMNS")).orElseGet(() -> terminalColumns(files)));
    }

    private static int rows(Descriptors files) {
        return orUnlimited(files.terminalSize().split(" ", 2)[0]);
    }

    private static int orUnlimited(String size) {
        try {
            int number = Integer.parseInt(size);
            return number > 0 ? number : Integer.MAX_VALUE;
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }

    /** Asks the terminal, because shells do not export {@code COLUMNS}. */
    private static String terminalColumns(Descriptors files) {
        String size = files.terminalSize();
        return size.substring(size.indexOf(' ') + 1);
    }

    /** Standard error. Write errors are ignored, because nobody may be reading it any more. */
    private static final class ErrorTalk implements Streams.Talk {
        private final OutputStream error;
        private final boolean terminal;
        private final Surface surface;
        private final Palette colours;
        private final boolean redraws;
        private final StatusRow status = new StatusRow(this::draw);
        private boolean gone;

        ErrorTalk(Descriptors files, Surface surface, Palette colours, boolean redraws) {
            this.colours = colours;
            this.error = files.error();
            this.terminal = files.isTerminal(2);
            this.redraws = redraws;
            this.surface = surface;
        }

        @Override
        public void line(String text) {
            line(MarkedLine.plain(text));
        }

        @Override
        public void line(MarkedLine line) {
            status.replaceBy(() -> write((terminal ? line.painted(colours, surface.width()) : line.text()) + "\n"));
        }

        @Override
        public boolean terminal() {
            return terminal;
        }

        @Override
        public Optional<Consumer<String>> statusRow() {
            return terminal && redraws ? Optional.of(status::show) : Optional.empty();
        }

        /** Wrapping is off meanwhile, so that a long text takes one row even if the terminal has become narrower. */
        private void draw(String text) {
            write("\r\033[K\033[?7l" + text + "\033[?7h");
        }

        private void write(String text) {
            if (gone) {
                return;
            }
            try {
                error.write(RawText.bytes(text));
            } catch (IOException e) {
                gone = true;
            }
        }
    }

    /** Distinguishes a reader that is gone from other errors, such as a full disk. */
    private static final class PipeAware extends BlockOutputStream {
        private final OutputStream out;

        PipeAware(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw unlessBrokenPipe(e);
            }
        }

        @Override
        public void flush() throws IOException {
            try {
                out.flush();
            } catch (IOException e) {
                throw unlessBrokenPipe(e);
            }
        }

        private static IOException unlessBrokenPipe(IOException thrown) {
            if (String.valueOf(thrown.getMessage()).contains("Broken pipe")) {
                throw new BrokenPipeException(thrown);
            }
            return thrown;
        }
    }

    /**
     * Reads standard input as etcdctl does: nobody is asked to confirm anything, and the prompt for a password goes to standard
     * output.
     */
    private static final class EtcdctlQuestions implements Questions {

        private final Questions lines;
        private final OutputStream out;
        private final Descriptors files;
        private final boolean terminal;

        EtcdctlQuestions(InputStream in, OutputStream out, Descriptors files) {
            this.lines = new StreamQuestions(in, false);
            this.out = out;
            this.files = files;
            this.terminal = files.isTerminal(0);
        }

        @Override
        public boolean person() {
            return false;
        }

        @Override
        public String readLine(String prompt) {
            show("");
            return lines.readLine(prompt);
        }

        @Override
        public char[] readSecret(String prompt) {
            if (terminal) {
                files.echo(false);
            }
            try {
                show(prompt.isEmpty() ? "" : "Password: ");
                return lines.readSecret(prompt);
            } finally {
                if (terminal) {
                    files.echo(true);
                }
                show(prompt.isEmpty() ? "" : "\n");
            }
        }

        /** Also flushes what the command has written, which may be its own prompt. */
        private void show(String text) {
            try {
                out.write(RawText.bytes(text));
                out.flush();
            } catch (IOException e) {
                throw new BrokenPipeException(e);
            }
        }
    }
}
