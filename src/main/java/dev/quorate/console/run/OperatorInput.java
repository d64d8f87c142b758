package dev.quorate.console.run;

import dev.quorate.base.failure.ExitCode;
import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.ParsedCommand;
import dev.quorate.kernel.command.EndOfInputException;
import java.util.stream.Collectors;

/** Reads the answers to the questions of {@code parsed}, from the terminal or from standard input. */
record OperatorInput(ParsedCommand parsed, ProtectionGuard guard, Streams streams) {

    String readInput(String prompt) {
        return guard.asking(parsed, () -> streams.questions().readLine(prompt));
    }

    char[] readPassword(String prompt) {
        try {
            return guard.asking(parsed, () -> streams.questions().readSecret(prompt));
        } catch (EndOfInputException e) {
            throw OperatorException.of(
                    ExitCode.INVALID_INPUT,
                    "a password or passphrase is required, but standard input has ended",
                    "pass it on standard input" + flagsOfSecrets());
        }
    }

    /** The flags that can supply a secret instead, as the end of a hint. */
    private String flagsOfSecrets() {
        return parsed.command().flags().stream()
                .filter(flag ->
                        flag.takesWord() && !flag.hidden() && flag.name().contains("pass"))
                .map(flag -> ", or use --" + flag.name())
                .collect(Collectors.joining());
    }
}
