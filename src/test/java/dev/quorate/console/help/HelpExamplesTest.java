package dev.quorate.console.help;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.Catalogs;
import dev.quorate.console.line.BindException;
import dev.quorate.console.line.Binder;
import dev.quorate.console.line.Lexed;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.line.SourceText;
import dev.quorate.kernel.command.CommandSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HelpExamplesTest {
    @TempDir
    private Path home;

    @Test
    void everyCommandHasAnExample() {
        assertThat(Catalogs.real(home).commands().stream()
                        .filter(command ->
                                !command.hidden() && HelpExamples.of(command).isEmpty())
                        .map(CommandSpec::words))
                .as("commands without .example(...)")
                .isEmpty();
    }

    @Test
    void everyExampleIsAValidLine() {
        Binder binder = new Binder(Catalogs.real(home));

        assertThat(binder.catalog().commands().stream()
                        .flatMap(command -> HelpExamples.of(command).stream())
                        .filter(example -> !isValid(example, binder)))
                .as("invalid examples; a remark belongs after #")
                .isEmpty();
    }

    @Test
    void anExampleOfEveryCommandIsRun() throws IOException {
        Set<String> run = new HashSet<>(ExampleScript.RUN.commands());
        run.addAll(ExampleScript.TYPED.commands());
        run.add("kube restart"); // fails without API servers, so the tests on Kubernetes run it

        assertThat(Catalogs.real(home).commands().stream()
                        .filter(command -> !command.hidden() && !run.contains(command.words()))
                        .map(CommandSpec::words))
                .as("commands to add to examples.txt or typed-examples.txt")
                .isEmpty();
    }

    @Test
    void helpHasNoIndentationOfTheSourceCode() {
        Pattern indented = Pattern.compile("^ {3,}[^ -]|^\\S.* {3}");

        assertThat(Catalogs.real(home).commands().stream()
                        .flatMap(command -> command.details().lines())
                        .filter(indented.asPredicate()))
                .isEmpty();
    }

    private static boolean isValid(String example, Binder binder) {
        Lexed lexed = Lexer.lex(example + "\n");
        try {
            for (SourceText line : lexed.lines()) {
                binder.bind(line);
            }
            return lexed.faults().isEmpty();
        } catch (BindException _) {
            return false;
        }
    }
}
