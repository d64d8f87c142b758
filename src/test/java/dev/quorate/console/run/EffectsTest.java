package dev.quorate.console.run;

import dev.quorate.Catalogs;
import dev.quorate.console.line.GlobalOptions;
import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Flag;
import dev.quorate.kernel.command.Secrecy;
import dev.quorate.kernel.command.UndeclaredWords;
import dev.quorate.testing.Golden;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What the shell has to know of each command, to be read through: the worst it can do, by which protected contexts and the audit
 * log go; whether members answer it, and so {@code @NAME} may stand before it; whether it runs long; and which of its words are
 * secret or data. A flag that sounds like a secret and declares none is {@code open}.
 */
class EffectsTest {

    @TempDir
    private Path home;

    @Test
    void everyCommandDeclaresWhatTheShellHasToKnow() {
        String effects = Catalogs.real(home).commands().stream()
                .map(EffectsTest::declared)
                .collect(Collectors.joining());

        Golden.of(EffectsTest.class)
                .check("effects.txt", effects + "every command:" + secrecy(List.of(), GlobalOptions.ALL) + "\n");
    }

    private static String declared(CommandSpec command) {
        String members = command.answeredByMembers() ? "members" : "-";
        String length = command.longRunning() ? "long" : "-";
        return "%-8s %-7s %-4s %s%s\n"
                .formatted(
                        command.effect(),
                        members,
                        length,
                        command.words(),
                        secrecy(command.arguments(), command.flags()));
    }

    private static String secrecy(List<Argument<?>> arguments, List<Flag<?>> flags) {
        List<String> secret = new ArrayList<>();
        for (Argument<?> argument : arguments) {
            if (!argument.type().secrecy().equals(Secrecy.NONE)) {
                secret.add(argument + " " + argument.type().secrecy().name());
            }
        }
        for (Flag<?> flag : flags) {
            boolean sounds =
                    flag.takesWord() && !UndeclaredWords.ofFlag(flag.toString()).equals(Secrecy.NONE);
            if (sounds || !flag.type().secrecy().equals(Secrecy.NONE)) {
                secret.add(flag + " " + flag.type().secrecy().name());
            }
        }
        return secret.isEmpty() ? "" : "  (" + String.join(", ", secret) + ")";
    }
}
