package dev.quorate.console.run;

import dev.quorate.kernel.output.RawText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Reads standard input as etcdctl does: nobody is asked to confirm anything, and the prompt for a password goes to standard
 * output.
 */
final class EtcdctlQuestions implements Questions {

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
