package dev.quorate.console.line;

import dev.quorate.kernel.command.Invocation;
import org.springframework.shell.core.InputReader;
import org.springframework.shell.core.command.CommandContext;

/**
 * The input of a running command: its typed values, and the operator's answers to its questions. A {@link CommandContext} is a
 * record whose parsed input holds only text, so its reader is the part that carries the {@link Invocation} to the handler.
 */
record LineInput(Invocation invocation) implements InputReader {

    /** The invocation in a context that {@link CommandCatalog#context} has created. */
    static Invocation invocationIn(CommandContext context) {
        return ((LineInput) context.inputReader()).invocation();
    }

    @Override
    public String readInput() {
        return readInput("");
    }

    @Override
    public String readInput(String prompt) {
        return invocation.readLine(prompt);
    }

    @Override
    public char[] readPassword() {
        return readPassword("");
    }

    @Override
    public char[] readPassword(String prompt) {
        return invocation.readSecret(prompt);
    }
}
