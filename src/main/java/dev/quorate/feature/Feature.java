package dev.quorate.feature;

import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CompletionKind;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A part of the program that adds commands. */
public interface Feature {

    /**
     * The commands, in the order in which help lists them. Called at every start, so it must not create anything that
     * only a command needs.
     */
    List<CommandGroup> commands();

    /**
     * Names for completion that only this feature knows. The suppliers do not contact a cluster, and return an empty
     * list instead of failing.
     */
    default Map<CompletionKind, Supplier<List<String>>> names() {
        return Map.of();
    }

    /** Like {@link #names}, for names that are stored in the cluster. */
    default Map<CompletionKind, NameQuery> nameQueries() {
        return Map.of();
    }
}
