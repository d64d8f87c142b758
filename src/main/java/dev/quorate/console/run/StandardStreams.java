package dev.quorate.console.run;

import dev.quorate.base.failure.Failure;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.kernel.command.EtcdctlMode;
import dev.quorate.kernel.output.Folding;
import dev.quorate.kernel.output.Palette;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Surface;
import dev.quorate.kernel.output.Visible;
import dev.quorate.kernel.output.VisibleOutput;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The streams of the process. Nothing else opens them. */
public final class StandardStreams {

    private static final int BUFFER_BYTES = 1 << 16;
    private static final FileInputStream RAW_INPUT = new FileInputStream(FileDescriptor.in);

    private StandardStreams() {}

    /** @param environment provides {@code COLUMNS}, {@code TERM} and {@code NO_COLOR} */
    public static Streams open(Map<String, String> environment) {
        InputStream in = new BufferedInputStream(new Input());
        boolean asEtcdctl = EtcdctlMode.isOn(environment);
        Surface ofTerminal = asEtcdctl ? Surface.PIPE : Surface.terminal(() -> columns(environment));
        Surface surface = isTerminal(1) ? ofTerminal : Surface.PIPE;
        OutputStream out =
                new BufferedOutputStream(new PipeAware(new FileOutputStream(FileDescriptor.out)), BUFFER_BYTES);
        if (surface.terminal()) {
            Palette colours = Palette.of(environment);
            out = new VisibleOutput(out, () -> Thread.currentThread().isInterrupted(), colours);
        }
        boolean redraws =
                !asEtcdctl && !environment.getOrDefault("TERM", "dumb").startsWith("dumb");
        ErrorTalk error = new ErrorTalk(ofTerminal, redraws);
        return new Streams(
                in,
                out,
                error,
                surface,
                asEtcdctl
                        ? new EtcdctlQuestions(in, out, isTerminal(0))
                        : new StreamQuestions(in, isTerminal(0), error.status));
    }

    /** Whether standard input is a terminal. */
    public static boolean inputIsTerminal() {
        return isTerminal(0);
    }

    /** How many bytes of standard input the system has that nobody has read yet. */
    public static int bytesWaiting() {
        try {
            return RAW_INPUT.available();
        } catch (IOException _) {
            return 0;
        }
    }

    /** Checks the name of the device, because Java can only check standard input and output together. */
    private static boolean isTerminal(int descriptor) {
        Path link = Path.of("/proc/self/fd/" + descriptor);
        if (!Files.isSymbolicLink(link)) {
            return isTerminalByTest(descriptor);
        }
        try {
            String device = Files.readSymbolicLink(link).toString();
            return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty") || device.equals("/dev/console");
        } catch (IOException e) {
            return isTerminalByTest(descriptor);
        }
    }

    /** For systems without {@code /proc}. */
    private static boolean isTerminalByTest(int descriptor) {
        try {
            Process test = new ProcessBuilder("test", "-t", String.valueOf(descriptor))
                    .inheritIO()
                    .start();
            return test.waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The width from the environment, otherwise from the terminal itself; unlimited if neither is known. */
    private static int columns(Map<String, String> environment) {
        String said = Optional.ofNullable(environment.get("COLUMNS")).orElseGet(StandardStreams::terminalColumns);
        try {
            int columns = Integer.parseInt(said);
            return columns > 0 ? columns : Integer.MAX_VALUE;
        } catch (NumberFormatException e) {
            return Integer.MAX_VALUE;
        }
    }

    /** Asks the terminal, because shells do not export {@code COLUMNS}. */
    private static String terminalColumns() {
        try {
            Process size = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .start();
            String said = new String(size.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return said.substring(said.indexOf(' ') + 1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Standard input whose reads end when their thread is interrupted, which only channels support. */
    private static final class Input extends InputStream {
        private final InputStream in = Channels.newInputStream(new FileInputStream(FileDescriptor.in).getChannel());

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            try {
                return in.read(bytes, offset, length);
            } catch (ClosedByInterruptException e) {
                throw new OperatorException(Failure.INTERRUPTION, e);
            }
        }
    }

    /** Standard error. Write errors are ignored, because nobody may be reading it any more. */
    private static final class ErrorTalk implements Streams.Talk {
        private final OutputStream error = new FileOutputStream(FileDescriptor.err);
        private final boolean terminal = isTerminal(2);
        private final Surface surface;
        private final boolean redraws;
        private final StatusRow status = new StatusRow(this::draw);
        private boolean gone;

        ErrorTalk(Surface surface, boolean redraws) {
            this.redraws = redraws;
            this.surface = surface;
        }

        private String folded(String text) {
            return text.lines()
                    .flatMap(line -> Folding.fold(Visible.text(line), surface.width()).stream())
                    .collect(Collectors.joining("\n"));
        }

        @Override
        public void line(String text) {
            status.replaceBy(() -> write((terminal ? folded(text) : text) + "\n"));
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
    private static final class PipeAware extends OutputStream {
        private final OutputStream out;

        PipeAware(OutputStream out) {
            this.out = out;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                if (String.valueOf(e.getMessage()).contains("Broken pipe")) {
                    throw new BrokenPipeException(e);
                }
                throw e;
            }
        }
    }
}
