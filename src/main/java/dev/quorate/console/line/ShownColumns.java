package dev.quorate.console.line;

import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.output.filter.Columns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The columns of the table that each command showed last, which can be completed in {@code | where}. */
public final class ShownColumns {

    /** The columns of common tables, so that they are known before the command has run. */
    private static final Map<String, String> DEFAULT = Map.of(
            "member list", "id status name peer-addrs client-addrs is-learner",
            "endpoint status",
                    "endpoint id version db-size is-leader is-learner raft-term raft-index raft-applied-index errors",
            "endpoint health", "endpoint health took error",
            "status", "name endpoint role version db-size in-use lag latency alarms cert",
            "alarm list", "member alarm",
            "lease list", "lease",
            "user list", "user",
            "role list", "role",
            "tree", "prefix keys about",
            "get", "key value version create-revision mod-revision lease");

    private final Map<String, List<String>> byCommand = new ConcurrentHashMap<>();

    public void note(CommandSpec command, List<String> columns) {
        byCommand.put(command.words(), columns.stream().map(Columns::typed).toList());
    }

    /** Empty if {@code command} has shown no table yet, and is not a common one. */
    public List<String> of(CommandSpec command) {
        return Optional.ofNullable(byCommand.get(command.words()))
                .or(() ->
                        Optional.ofNullable(DEFAULT.get(command.words())).map(standard -> List.of(standard.split(" "))))
                .orElse(List.of());
    }
}
