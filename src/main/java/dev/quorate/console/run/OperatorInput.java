package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ParsedLine;
import dev.quorate.kernel.command.EndOfInputException;
import java.util.stream.Collectors;
import org.springframework.shell.core.InputReader;

/** Reads the answers to the questions of {@code line}, from the terminal or from standard input. */
record OperatorInput(ParsedLine line, ProtectionGuard guard, Streams streams) implements InputReader {

    @Override
    public String readInput() {
        return readInput("");
    }

    @Override
    public char[] readPassword() {
        return readPassword("");
    }

    @Override
    public String readInput(String prompt) {
        return guard.asking(line, () -> streams.questions().readLine(prompt));
    }

    @Override
    public char[] readPassword(String prompt) {
        try {
            return guard.asking(line, () -> streams.questions().readSecret(prompt));
        } catch (EndOfInputException e) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "standard input has ended, a secret was expected",
                    "pipe it in" + flagsOfSecrets());
        }
    }

    /** The flags that can supply a secret instead, as the end of a hint. */
    private String flagsOfSecrets() {
        return line.command().flags().stream()
                .filter(flag ->
                        flag.takesWord() && !flag.hidden() && flag.name().contains("pass"))
                .map(flag -> ", or give it by --" + flag.name())
                .collect(Collectors.joining());
    }
}
