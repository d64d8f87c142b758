package dev.quorate.console.line;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.output.filter.Columns;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The columns of the table that each command showed last, which can be completed in {@code | where}. */
public final class ShownColumns {

    private final Map<String, List<String>> byCommand = new ConcurrentHashMap<>();

    public void note(CommandSpec command, List<String> columns) {
        byCommand.put(command.words(), columns.stream().map(Columns::typed).toList());
    }

    /** Empty if {@code command} has shown no table yet. */
    public List<String> of(CommandSpec command) {
        return byCommand.getOrDefault(command.words(), List.of());
    }
}
