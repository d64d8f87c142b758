package dev.quorate.console.history;

import dev.quorate.kernel.command.Argument;
import dev.quorate.kernel.command.CommandGroup;
import dev.quorate.kernel.command.CommandSpec;
import dev.quorate.kernel.command.Invocation;
import dev.quorate.kernel.command.ValueTypes;
import java.util.List;
import java.util.Optional;

/** The command {@code history}. */
public final class HistoryCommands implements CommandGroup {

    private static final Argument<Optional<Integer>> COUNT =
            Argument.optional("count", ValueTypes.INT32, "how many of the newest lines; all by default");

    private final History history;

    public HistoryCommands(History history) {
        this.history = history;
    }

    @Override
    public List<CommandSpec> commands() {
        return List.of(CommandSpec.named("history", "Lists the lines typed for this cluster")
                .example("history 20")
                .details("""
                    Each cluster has its own history. Lines that begin with a space are not kept. Passwords are \
                    replaced by ***, and so are values put under keys that contain secret, token, password or a similar \
                    word: set secret-words changes these words, set history-values off keeps no values at all. \
                    A line that failed is shown with its exit status. Ctrl-R searches the history; after a few \
                    words, it finds the lines that contain all of them, in any order.
                    """)
                .arguments(COUNT)
                .runs(this::list));
    }

    private void list(Invocation line) {
        line.print(HistoryView.of(history.entries(), line.get(COUNT)));
    }
}
