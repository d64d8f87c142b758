package dev.quorate.console.script;

import dev.quorate.console.line.SourceText;
import java.util.List;
import java.util.Optional;

/**
 * A script that has been read.
 *
 * @param name the name of its file, or {@code -c} or {@code stdin}
 * @param recordedOn the cluster on which {@code record start} has written it
 */
public record Script(String name, List<Statement> statements, Optional<String> recordedOn) {

    public Script {
        statements = List.copyOf(statements);
    }

    Script with(List<Statement> others) {
        return new Script(name, others, recordedOn);
    }

    String place(SourceText line) {
        return name + ":" + line.number();
    }
}
