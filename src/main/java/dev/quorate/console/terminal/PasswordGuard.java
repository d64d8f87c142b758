package dev.quorate.console.terminal;

import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import dev.quorate.console.run.CommandExecutor;
import dev.quorate.console.run.Outcome;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Protects a password that is typed at the prompt by mistake after a refused login, or while the session lacks its password. Until a valid command is typed, anything
 * else is neither run, shown nor stored.
 */
final class PasswordGuard {

    private final CommandExecutor executor;
    private final BooleanSupplier loginNeeded;
    private boolean wary;

    PasswordGuard(CommandExecutor executor, BooleanSupplier loginNeeded) {
        this.loginNeeded = loginNeeded;
        this.executor = executor;
    }

    /** Whether {@code typed} may be a password. */
    boolean suspects(String typed) {
        if (typed.isBlank() || !(wary || (isOneWord(typed) && loginNeeded.getAsBoolean()))) {
            return false;
        }
        List<SourceText> lines = Lexer.lex(typed).lines();
        return lines.isEmpty() || !lines.stream().allMatch(executor::understands);
    }

    /** Called when a line that was not a password has ended with {@code outcome}. */
    void ended(Outcome outcome) {
        wary = outcome.loginRefused();
    }

    private static boolean isOneWord(String typed) {
        return typed.strip().chars().noneMatch(Character::isWhitespace);
    }
}
