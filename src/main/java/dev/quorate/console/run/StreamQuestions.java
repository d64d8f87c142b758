package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.base.files.TextFile;
import dev.quorate.kernel.command.EndOfInputException;
import dev.quorate.kernel.command.TerminalMode;
import dev.quorate.kernel.output.RawText;
import dev.quorate.kernel.output.Visible;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Reads answers from standard input, typed or piped in. At a terminal the prompt is shown and secrets are hidden. */
public final class StreamQuestions implements Questions {

    private static final int MAX_LINE_LENGTH = 32 << 20;

    private InputStream in;
    private final boolean terminal;
    private final StatusRow status;
    private final Descriptors files;
    private boolean unseen;
    private boolean begun;

    /** @param terminal whether standard input is a terminal */
    public StreamQuestions(InputStream in, boolean terminal) {
        this(in, terminal, new StatusRow(_ -> {}), new OwnDescriptors());
    }

    /** @param status is hidden while a question is open */
    StreamQuestions(InputStream in, boolean terminal, StatusRow status, Descriptors files) {
        this.files = files;
        this.status = status;
        this.in = in;
        this.terminal = terminal;
    }

    @Override
    public boolean person() {
        return terminal;
    }

    @Override
    public String readLine(String prompt) {
        return status.hiddenDuring(() -> {
            show(prompt);
            return read();
        });
    }

    @Override
    public char[] readSecret(String prompt) {
        return status.hiddenDuring(() -> readWithoutEcho(prompt));
    }

    private char[] readWithoutEcho(String prompt) {
        if (!terminal) {
            return readUnicode().toCharArray();
        }
        files.echo(false);
        try {
            show(prompt);
            return readUnicode().toCharArray();
        } finally {
            if (!unseen) {
                files.echo(true);
            }
            show("\n");
        }
    }

    @Override
    public TerminalMode unseen() {
        if (!terminal) {
            return TerminalMode.UNCHANGED;
        }
        unseen = true;
        files.echo(false);
        return () -> {
            unseen = false;
            drop();
            files.echo(true);
        };
    }

    private void drop() {
        try {
            in.skipNBytes(in.available());
        } catch (IOException _) {
            return;
        }
    }

    private void show(String text) {
        if (!terminal) {
            return;
        }
        try {
            files.error().write(Visible.text(text).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BrokenPipeException(e);
        }
    }

    /** Reads a secret, which must be UTF-8: it is sent as text, and other bytes would be changed. */
    private String readUnicode() {
        String text = read();
        if (!RawText.isUnicode(text)) {
            throw OperatorException.of(ExitCode.INVALID_INPUT, "the answer on standard input is not valid UTF-8");
        }
        return text;
    }

    private String read() {
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            int next = in.read();
            if (next < 0) {
                throw new EndOfInputException();
            }
            while (next >= 0 && next != '\n') {
                line.write(next);
                refuseEndless(line);
                next = in.read();
            }
            byte[] bytes = line.toByteArray();
            if (!begun && !terminal) {
                begun = true;
                if (isUtf16(bytes)) {
                    line.write(next < 0 ? new byte[0] : new byte[] {'\n'});
                    line.write(in.readNBytes(MAX_LINE_LENGTH));
                    in = new ByteArrayInputStream(TextFile.asUtf8(line.toByteArray()));
                    return read();
                }
                bytes = TextFile.asUtf8(bytes);
            }
            String text = RawText.of(bytes);
            return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
        } catch (IOException e) {
            throw OperatorException.of(ExitCode.IO, "cannot read standard input: " + e.getMessage());
        }
    }

    /** Whether the first line has a byte order mark of UTF-16, or the zero byte of its first letter. Its lines cannot be read one by one. */
    private static boolean isUtf16(byte[] line) {
        if (line.length > 1 && (line[0] == 0 || line[1] == 0)) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "standard input contains NUL bytes, so it is not UTF-8 text",
                    "send it as UTF-8");
        }
        return line.length > 1 && (line[0] & line[1] & 0xfe) == 0xfe;
    }

    private static void refuseEndless(ByteArrayOutputStream line) {
        if (line.size() > MAX_LINE_LENGTH) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a line of standard input is longer than " + (MAX_LINE_LENGTH >> 20) + " MiB");
        }
    }
}
