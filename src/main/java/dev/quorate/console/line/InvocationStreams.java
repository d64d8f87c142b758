package dev.quorate.console.line;

import dev.quorate.kernel.command.Invocation;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import org.springframework.shell.core.InputReader;

/**
 * An invocation as the writer and the reader of a {@code CommandContext}. That is a record of texts, so the invocation with its
 * typed values also travels to the command in this object.
 */
final class InvocationStreams extends Writer implements InputReader {

    private final Invocation invocation;

    InvocationStreams(Invocation invocation) {
        this.invocation = invocation;
    }

    Invocation invocation() {
        return invocation;
    }

    @Override
    public String readInput(String prompt) {
        return invocation.readLine(prompt);
    }

    @Override
    public char[] readPassword(String prompt) {
        return invocation.readSecret(prompt);
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
        invocation.output().write(new String(text, offset, length).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void flush() throws IOException {
        invocation.output().flush();
    }

    /** Leaves the output open, because it belongs to the console. */
    @Override
    public void close() throws IOException {
        flush();
    }
}
