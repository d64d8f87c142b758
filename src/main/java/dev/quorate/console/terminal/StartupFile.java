package dev.quorate.console.terminal;

import dev.quorate.base.failure.OperatorException;
import dev.quorate.console.line.Lexer;
import dev.quorate.console.run.Outcome;
import dev.quorate.console.script.ScriptReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The operator's commands for every new prompt, like {@code .psqlrc}. They run one by one, as if they were typed: what a
 * script sets would end with the script.
 */
record StartupFile(Path file, Consumer<String> error) {

    /** Stops at {@code exit} and at the first failure. The prompt opens in any case. */
    void run(Function<String, Outcome> prompt) {
        List<String> lines = lines();
        for (int first = 0, end = 1; end <= lines.size(); end++) {
            String typed = String.join("\n", lines.subList(first, end));
            if (end < lines.size() && LineParser.isUnfinished(Lexer.lex(typed))) {
                continue;
            }
            Outcome outcome = prompt.apply(typed);
            if (outcome.leave()) {
                return;
            }
            if (!outcome.succeeded()) {
                error.accept("the start-up file stopped at line " + (first + 1) + ": " + file);
                return;
            }
            first = end;
        }
    }

    private List<String> lines() {
        try {
            return Files.exists(file) ? ScriptReader.text(file).lines().toList() : List.of();
        } catch (OperatorException e) {
            error.accept("the start-up file was not run: " + e.getMessage());
            return List.of();
        }
    }
}
