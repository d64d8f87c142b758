package dev.quorate.console.script;

import dev.quorate.console.line.SourceText;
import java.util.List;
import java.util.NavigableMap;

/**
 * A script that has been read.
 *
 * @param name the name of its file, or {@code -c} or {@code stdin}
 * @param recordedOn the clusters on which it was recorded, by the line from which each applies
 */
public record Script(String name, List<Statement> statements, NavigableMap<Integer, RecordedCluster> recordedOn) {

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
