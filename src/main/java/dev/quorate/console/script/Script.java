package dev.quorate.console.script;

import dev.quorate.console.line.SourceText;
import java.util.List;

/**
 * A script that has been read.
 *
 * @param name the name of its file, or {@code -c} or {@code stdin}
 */
public record Script(String name, List<Statement> statements) {

    public Script {
        statements = List.copyOf(statements);
    }

    String place(SourceText line) {
        return name + ":" + line.number();
    }
}
