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
    private final boolean terminal;

    /** @param terminal whether standard input is a terminal */
    EtcdctlQuestions(InputStream in, OutputStream out, boolean terminal) {
        this.lines = new StreamQuestions(in, false);
        this.out = out;
        this.terminal = terminal;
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
            TerminalEcho.off();
        }
        try {
            show(prompt.isEmpty() ? "" : "Password: ");
            return lines.readSecret(prompt);
        } finally {
            if (terminal) {
                TerminalEcho.on();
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
